/*
 * skew JUMP-IN-MICROSECONDS DRIFT-IN-PARTS-PER-MILLION
 *
 * Skews the wall clock of a machine's services while this program runs. When its standard input is
 * closed, it restores the clock and exits. It ignores SIGTERM, which would leave the clock skewed.
 */
#include "skew.h"
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <time.h>

int main(int count, char **words)
{
    struct timespec now;
    if (count != 3) {
        fputs("use: skew JUMP-IN-MICROSECONDS DRIFT-IN-PARTS-PER-MILLION\n", stderr);
        return 2;
    }
    struct skew *skew = mmap(NULL, sizeof *skew, PROT_READ | PROT_WRITE, MAP_SHARED, open(SKEW_FILE, O_RDWR), 0);
    if (skew == MAP_FAILED) {
        perror(SKEW_FILE);
        return 1;
    }
    signal(SIGTERM, SIG_IGN);
    signal(SIGPIPE, SIG_IGN);
    clock_gettime(CLOCK_REALTIME, &now);
    skew->since_ns = now.tv_sec * BILLION + now.tv_nsec;
    skew->jump_ns = atoll(words[1]) * 1000;
    skew->drift = atof(words[2]) / 1e6;
    skew->is_wrong = 1;
    puts("ready");
    fflush(stdout);
    while (getchar() != EOF) {}
    skew->is_wrong = 0;
    return 0;
}
