/*
 * Preloaded into the services of a machine. It skews their wall clock as set by skew.c, and no
 * other clock.
 *
 * It is linked to no C library, and calls only functions that every glibc and musl has. A missing
 * symbol or version would stop every program of a user's image at its start.
 *
 * It allocates nothing, because allocators read the time during their own start-up. A deadline on
 * the skewed clock is converted back for the kernel. Not affected: waits that began before the
 * jump, file timestamps, and programs that bypass the C library, such as Go programs.
 */
#define _GNU_SOURCE
#include "next-function.h"
#include "skew.h"
#include <pthread.h>
#include <semaphore.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <time.h>
#include <unistd.h>

/*
 * About 250 years after 1970. A later deadline means "never", and overflows 64 bits of nanoseconds.
 */
#define NEVER_SECONDS (8 * BILLION)

/* The C library's own function of that name. */
#define REAL(name) ({ static __typeof__(name) *real; real ?: (real = next_function(#name)); })

static const struct skew *skew;
static int (*fast_clock)(clockid_t, struct timespec *);

__attribute__((constructor)) static void begin(void)
{
    skew = map_skew();
    fast_clock = next_function("clock_gettime");
}

static int64_t ns_of(struct timespec time) { return time.tv_sec * BILLION + time.tv_nsec; }

static struct timespec time_of(int64_t ns) { return ns > 0 ? (struct timespec){ ns / BILLION, ns % BILLION } : (struct timespec){ 0, 1 }; }

static int is_wrong(clockid_t clock)
{
    return skew && skew->is_wrong && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI);
}

int clock_gettime(clockid_t clock, struct timespec *time)
{
    int result = fast_clock ? fast_clock(clock, time) : syscall(SYS_clock_gettime, clock, time);
    if (result == 0 && is_wrong(clock))
        *time = time_of(skewed(skew, ns_of(*time)));
    return result;
}

static struct timespec now_on(clockid_t clock)
{
    struct timespec now;
    clock_gettime(clock, &now);
    return now;
}

int gettimeofday(struct timeval *time, void *zone)
{
    struct timespec now = now_on(CLOCK_REALTIME);
    TIMESPEC_TO_TIMEVAL(time, &now);
    return zone ? syscall(SYS_gettimeofday, NULL, zone) : 0;
}

time_t time(time_t *copy)
{
    time_t now = now_on(CLOCK_REALTIME).tv_sec;
    return copy ? (*copy = now) : now;
}

/* Converts a time on the skewed clock to the kernel's clock. */
static struct timespec turned_back(clockid_t clock, struct timespec deadline)
{
    if (!is_wrong(clock) || deadline.tv_sec <= 0 || deadline.tv_sec >= NEVER_SECONDS)
        return deadline;
    long double ns = skew->since_ns + ((long double)ns_of(deadline) - skew->jump_ns - skew->since_ns) / (1 + skew->drift);
    return ns < NEVER_SECONDS * BILLION ? time_of(ns) : deadline;
}

#define BACK(clock, deadline) (struct timespec[]){ turned_back(clock, *(deadline)) }

/*
 * Condition variables and timers do not expose their clock. Assume the one nearer to their
 * deadline.
 */
static clockid_t clock_of(const struct timespec *deadline)
{
    if (!is_wrong(CLOCK_REALTIME))
        return CLOCK_MONOTONIC;
    time_t middle = (now_on(CLOCK_MONOTONIC).tv_sec + now_on(CLOCK_REALTIME).tv_sec) / 2;
    return deadline->tv_sec > middle ? CLOCK_REALTIME : CLOCK_MONOTONIC;
}

int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *lock, const struct timespec *deadline)
{
    return REAL(pthread_cond_timedwait)(condition, lock, BACK(clock_of(deadline), deadline));
}

int pthread_cond_clockwait(pthread_cond_t *condition, pthread_mutex_t *lock, clockid_t clock, const struct timespec *deadline)
{
    __typeof__(pthread_cond_clockwait) *real = REAL(pthread_cond_clockwait);
    if (real)
        return real(condition, lock, clock, BACK(clock, deadline));
    /* musl and glibc before 2.30 lack it, but a program that looks for it finds this one. */
    struct timespec wall = time_of(ns_of(now_on(CLOCK_REALTIME)) + ns_of(*deadline) - ns_of(now_on(clock)));
    return pthread_cond_timedwait(condition, lock, deadline->tv_sec < NEVER_SECONDS ? &wall : deadline);
}

int pthread_mutex_timedlock(pthread_mutex_t *lock, const struct timespec *deadline)
{
    return REAL(pthread_mutex_timedlock)(lock, BACK(CLOCK_REALTIME, deadline));
}

int sem_timedwait(sem_t *semaphore, const struct timespec *deadline)
{
    return REAL(sem_timedwait)(semaphore, BACK(CLOCK_REALTIME, deadline));
}

int clock_nanosleep(clockid_t clock, int flags, const struct timespec *time, struct timespec *left)
{
    return REAL(clock_nanosleep)(clock, flags, flags & TIMER_ABSTIME ? BACK(clock, time) : time, left);
}

int timerfd_settime(int timer, int flags, const struct itimerspec *wanted, struct itimerspec *before)
{
    struct itimerspec real = *wanted;
    if (flags & TFD_TIMER_ABSTIME)
        real.it_value = turned_back(clock_of(&real.it_value), real.it_value);
    return syscall(SYS_timerfd_settime, timer, flags, &real, before);
}
