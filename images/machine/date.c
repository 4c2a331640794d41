/*
 * date: prints the wall clock of the machine's services in nanoseconds, as `date +%s%N` would with
 * wrong-clock.c. It is linked statically, because an image may have any C library, or none.
 */
#include "skew.h"
#include <inttypes.h>
#include <stdio.h>
#include <time.h>

int main(void)
{
    const struct skew *skew = map_skew();
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    int64_t ns = now.tv_sec * BILLION + now.tv_nsec;
    printf("%" PRId64 "\n", skew && skew->is_wrong ? skewed(skew, ns) : ns);
    return 0;
}
