/*
 * The clock skew of a machine: a file that skew.c writes and wrong-clock.c maps into every process.
 */
#include <fcntl.h>
#include <stdatomic.h>
#include <stdint.h>
#include <sys/mman.h>
#include <unistd.h>

#define SKEW_FILE "/skew/state"
#define BILLION INT64_C(1000000000)

struct skew {
    /* The other fields change only while this is 0. */
    atomic_int is_wrong;
    int64_t jump_ns, since_ns;
    double drift;
};

/* Read-only. NULL if the machine's clock cannot be skewed. */
static inline const struct skew *map_skew(void)
{
    int file = open(SKEW_FILE, O_RDONLY | O_CLOEXEC);
    void *mapped = mmap(NULL, sizeof(struct skew), PROT_READ, MAP_SHARED, file, 0);
    close(file);
    return mapped == MAP_FAILED ? NULL : mapped;
}

static inline int64_t skewed(const struct skew *skew, int64_t ns)
{
    return ns + skew->jump_ns + (int64_t)((ns - skew->since_ns) * skew->drift);
}
