/*
 * Load with Apache's multithreaded C client. Prints a LoadResult (load-plan.ts) as JSON.
 * Usage: c_load OPERATION REQUESTS SESSIONS IN_FLIGHT PER_SECOND VALUE_BYTES FOLDER KEYS PORT...
 *
 * With PER_SECOND 0, each response triggers the next request. Otherwise requests are due at that rate whether or
 * not responses arrive, and latency is measured from the time at which a request was due.
 */
#include <semaphore.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <zookeeper/zookeeper.h>

/* One request in flight. */
struct slot {
    zhandle_t *handle;
    long number;
    double due_ms;
};

static const char *operation, *folder;
static char *value;
static long requests, keys;
static int value_bytes;
static double per_second;
static double *latencies_ms;
static atomic_long sent, answered;
static sem_t connected, finished;

static void send_next(struct slot *slot, double due_ms);

static double now_ms(clockid_t clock) {
    struct timespec time;
    clock_gettime(clock, &time);
    return time.tv_sec * 1e3 + time.tv_nsec / 1e6;
}

static void check(int code) {
    if (code == ZOK) return;
    fprintf(stderr, "%s failed: %s\n", operation, zerror(code));
    _Exit(1);
}

static void complete(int code, const void *context) {
    struct slot *slot = (struct slot *)context;
    check(code);
    latencies_ms[slot->number] = now_ms(CLOCK_MONOTONIC) - slot->due_ms;
    if (++answered == requests) sem_post(&finished);
    else if (per_second == 0) send_next(slot, now_ms(CLOCK_MONOTONIC));
}

static void on_create(int code, const char *path, const void *slot) { complete(code, slot); }
static void on_set(int code, const struct Stat *stat, const void *slot) { complete(code, slot); }
static void on_get(int code, const char *data, int length, const struct Stat *stat, const void *slot) {
    complete(code, slot);
}

static void on_session(zhandle_t *handle, int type, int state, const char *path, void *context) {
    if (state == ZOO_CONNECTED_STATE) sem_post(&connected);
}

static void send_next(struct slot *slot, double due_ms) {
    long number = slot->number = sent++;
    if (number >= requests) return;
    char path[256];
    snprintf(path, sizeof path, "%s/key-%ld", folder, keys == 0 ? number : number % keys);
    slot->due_ms = due_ms;
    if (strcmp(operation, "create") == 0)
        check(zoo_acreate(slot->handle, path, value, value_bytes, &ZOO_OPEN_ACL_UNSAFE, 0, on_create, slot));
    else if (strcmp(operation, "set") == 0 || (strcmp(operation, "mix") == 0 && number % 10 == 0))
        check(zoo_aset(slot->handle, path, value, value_bytes, -1, on_set, slot));
    else
        check(zoo_aget(slot->handle, path, 0, on_get, slot));
}

/* Returns at once if that time has passed. */
static double sleep_until(double due_ms) {
    long long due_ns = due_ms * 1e6;
    struct timespec due = {due_ns / 1000000000, due_ns % 1000000000};
    while (now_ms(CLOCK_MONOTONIC) < due_ms) clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &due, NULL);
    return due_ms;
}

static int ascending(const void *left, const void *right) {
    double difference = *(const double *)left - *(const double *)right;
    return (difference > 0) - (difference < 0);
}

int main(int count, char **arguments) {
    if (count < 10) return 2;
    operation = arguments[1];
    requests = atol(arguments[2]);
    per_second = atof(arguments[5]);
    int sessions = atoi(arguments[3]);
    long slot_count = per_second == 0 ? sessions * atoi(arguments[4]) : requests;
    value_bytes = atoi(arguments[6]);
    folder = arguments[7];
    keys = atol(arguments[8]);
    value = calloc(value_bytes, 1);
    latencies_ms = calloc(requests, sizeof *latencies_ms);
    struct slot *slots = calloc(slot_count + sessions, sizeof *slots);
    sem_init(&connected, 0, 0);
    sem_init(&finished, 0, 0);
    zoo_set_debug_level(ZOO_LOG_LEVEL_ERROR);
    for (int at = 0; at < sessions; at++) {
        char server[32];
        snprintf(server, sizeof server, "127.0.0.1:%s", arguments[9 + at % (count - 9)]);
        slots[at].handle = zookeeper_init(server, on_session, 30000, NULL, NULL, 0);
        if (slots[at].handle == NULL) check(ZSYSTEMERROR);
        sem_wait(&connected);
        /* By default the library calls getaddrinfo in every pass of its I/O loop, which would dominate. */
        check(zoo_set_servers_resolution_delay(slots[at].handle, -1));
    }
    double start_ms = now_ms(CLOCK_MONOTONIC), start_cpu_ms = now_ms(CLOCK_PROCESS_CPUTIME_ID);
    for (long at = 0; at < slot_count; at++) {
        slots[at].handle = slots[at % sessions].handle;
        send_next(&slots[at], per_second == 0 ? now_ms(CLOCK_MONOTONIC) : sleep_until(start_ms + at * 1e3 / per_second));
    }
    sem_wait(&finished);
    double elapsed_ms = now_ms(CLOCK_MONOTONIC) - start_ms, cpu_ms = now_ms(CLOCK_PROCESS_CPUTIME_ID) - start_cpu_ms;
    qsort(latencies_ms, requests, sizeof *latencies_ms, ascending);
    printf("{\"count\":%ld,\"elapsedMs\":%f,\"processorMs\":%f,\"p50Ms\":%f,\"p99Ms\":%f,\"p999Ms\":%f}\n", requests,
           elapsed_ms, cpu_ms, latencies_ms[requests / 2], latencies_ms[requests * 99 / 100],
           latencies_ms[requests * 999 / 1000]);
    for (int at = 0; at < sessions; at++) zookeeper_close(slots[at].handle);
    return 0;
}
