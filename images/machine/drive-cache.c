/*
 * The volatile write cache of a drive. Every write goes into the image at once, and the data that
 * it replaced is kept until the next flush. A power cut copies the image and undoes writes in the
 * copy, newest first. So each sector may end up as any of its versions since the flush,
 * independently of the others. This covers every order in which a drive can empty its cache.
 *
 * A loop device turns FUA into a write and a flush. A sector is written whole or not at all.
 * Write-zeroes requests, and writes evicted from a full cache, are durable.
 */
#define _GNU_SOURCE
#include "drive-cache.h"
#include <errno.h>
#include <fcntl.h>
#include <linux/fs.h>
#include <pthread.h>
#include <stdbool.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <unistd.h>

enum { SECTOR = 4096, CACHE_BYTES = 64 << 20, WRITE_BACK_BYTES = 4 << 20 };
enum fate { UNSEEN, TAKEN_BACK, SETTLED };

struct write {
    struct write *older, *newer;
    off_t offset;
    size_t length;
    char replaced[];
};

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct write *oldest, *newest;
static size_t cached, in_page_cache;

static void forget_oldest(void)
{
    struct write *gone = oldest;
    oldest = gone->newer;
    *(oldest ? &oldest->older : &newest) = NULL;
    cached -= gone->length;
    free(gone);
}

static void remember(struct write *write)
{
    *(newest ? &newest->newer : &oldest) = write;
    write->older = newest;
    newest = write;
    cached += write->length;
    in_page_cache += write->length;
    while (cached > CACHE_BYTES)
        forget_oldest();
}

/* A loop device treats a short write as a complete one. */
static int write_all(int file, const char *data, size_t length, off_t offset)
{
    for (size_t done = 0; done < length;) {
        ssize_t size = pwrite(file, data + done, length - done, offset + (off_t)done);
        if (size <= 0)
            return size ? errno : EIO;
        done += (size_t)size;
    }
    return 0;
}

int cache_write(int image, const char *data, size_t length, off_t offset)
{
    struct write *write = malloc(sizeof *write + length);
    if (!write)
        return ENOMEM;
    *write = (struct write){ .offset = offset, .length = length };
    pthread_mutex_lock(&lock);
    bool known = pread(image, write->replaced, length, offset) == (ssize_t)length;
    int error = known ? write_all(image, data, length, offset) : EIO;
    if (error)
        free(write);
    else
        remember(write);
    pthread_mutex_unlock(&lock);
    return error;
}

/*
 * The host keeps its power, so its page cache is enough. Only a copy waits for writeback, so keep
 * the backlog small.
 */
int cache_flush(int image)
{
    pthread_mutex_lock(&lock);
    while (oldest)
        forget_oldest();
    bool writes_back = in_page_cache >= WRITE_BACK_BYTES;
    if (writes_back)
        in_page_cache = 0;
    pthread_mutex_unlock(&lock);
    return writes_back && sync_file_range(image, 0, 0, SYNC_FILE_RANGE_WRITE) ? errno : 0;
}

/* SplitMix64. */
static unsigned draw_percent(uint64_t *state)
{
    uint64_t value = *state += UINT64_C(0x9e3779b97f4a7c15);
    value = (value ^ value >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
    value = (value ^ value >> 27) * UINT64_C(0x94d049bb133111eb);
    return (unsigned)((value ^ value >> 31) % 100);
}

static int take_back(int copy, char *fates, unsigned keep_percent, uint64_t seed, struct cache_loss *loss)
{
    for (const struct write *write = newest; write; write = write->older) {
        off_t end = write->offset + (off_t)write->length;
        for (off_t from = write->offset, to; from < end; from = to) {
            char *fate = &fates[from / SECTOR];
            to = (from / SECTOR + 1) * SECTOR < end ? (from / SECTOR + 1) * SECTOR : end;
            if (*fate == SETTLED)
                continue;
            bool kept = draw_percent(&seed) < keep_percent;
            loss->held += *fate == UNSEEN;
            loss->lost += *fate == UNSEEN && !kept;
            *fate = kept ? SETTLED : TAKEN_BACK;
            int error = kept ? 0 : write_all(copy, write->replaced + (from - write->offset), (size_t)(to - from), from);
            if (error)
                return error;
        }
    }
    return 0;
}

int cache_cut(int image, const char *cut, unsigned keep_percent, uint64_t seed, struct cache_loss *loss)
{
    char *fates = calloc((size_t)lseek(image, 0, SEEK_END) / SECTOR + 1, 1);
    int copy = fates ? open(cut, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600) : -1;
    *loss = (struct cache_loss){ 0 };
    pthread_mutex_lock(&lock);
    int error = copy < 0 || ioctl(copy, FICLONE, image) ? errno : take_back(copy, fates, keep_percent, seed, loss);
    pthread_mutex_unlock(&lock);
    if (copy >= 0)
        close(copy);
    free(fates);
    return error;
}
