/* The cache of a drive in front of one image: see drive-cache.c. All return 0, or an errno. */
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

/* In sectors: what the cache held when the power went, and of how many the last write was lost. */
struct cache_loss { uint64_t held, lost; };

int cache_write(int image, const char *data, size_t length, off_t offset);
int cache_flush(int image);
/* Leaves in the file `cut` what a power cut would: each write of a sector is kept with that chance. */
int cache_cut(int image, const char *cut, unsigned keep_percent, uint64_t seed, struct cache_loss *loss);
