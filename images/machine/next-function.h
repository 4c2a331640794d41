/* The function of that name in the libraries that are loaded after this one, or NULL. */
__attribute__((visibility("hidden"))) void *next_function(const char *name);
