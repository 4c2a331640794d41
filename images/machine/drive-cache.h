/* The cache of a drive in front of one image: see drive-cache.c. All return 0, or an errno. */
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

/*
 * In sectors: how many were cached at the power cut, and how many of them lost their last write.
 */
struct cache_loss { uint64_t held, lost; };

int cache_write(int image, const char *data, size_t length, off_t offset);
int cache_flush(int image);
/*
 * Writes the disk after a power cut to the file `cut`. Each sector write survives with the given
 * probability.
 */
int cache_cut(int image, const char *cut, unsigned keep_percent, uint64_t seed, struct cache_loss *loss);
