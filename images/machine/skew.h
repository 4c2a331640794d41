/*
 * The clock skew of a machine: a file that skew.c writes and wrong-clock.c maps into every process.
 */
#include <stdatomic.h>
#include <stdint.h>

#define SKEW_FILE "/skew/state"
#define BILLION INT64_C(1000000000)

struct skew {
    /* The other fields change only while this is 0. */
    atomic_int is_wrong;
    int64_t jump_ns, since_ns;
    double drift;
};
