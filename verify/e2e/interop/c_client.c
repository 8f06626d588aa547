/* Exercises the synchronous API of the Apache C client and prints `label => response` lines. */
#include <inttypes.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <zookeeper/zookeeper.h>

#define TIMEOUT_MS 20000
#define TEXT_BYTES 4096

static zhandle_t *zh;
static char events[TEXT_BYTES];
static pthread_mutex_t events_lock = PTHREAD_MUTEX_INITIALIZER;

static void print_code(const char *label, int code) {
    printf("%s => %s\n", label, code == ZOK ? "ok" : zerror(code));
}

static void print_text(const char *label, int code, const char *text) {
    if (code != ZOK) print_code(label, code);
    else printf("%s => %s\n", label, text);
}

static void print_stat(const char *label, int code, const struct Stat *stat) {
    if (code != ZOK) {
        print_code(label, code);
        return;
    }
    const char *owner = stat->ephemeralOwner == 0 ? "nobody" : stat->ephemeralOwner == zoo_client_id(zh)->client_id ? "me" : "somebody";
    printf("%s => v%d cv%d av%d, %d bytes, %d children, owner %s%s%s\n", label, stat->version, stat->cversion, stat->aversion,
           stat->dataLength, stat->numChildren, owner, stat->mzxid == stat->czxid ? "" : ", set", stat->pzxid == stat->czxid ? "" : ", children changed");
}

static void watcher(zhandle_t *of, int type, int state, const char *path, void *context) {
    (void)of;
    (void)state;
    if (type == ZOO_SESSION_EVENT) return;
    pthread_mutex_lock(&events_lock);
    size_t used = strlen(events);
    snprintf(events + used, sizeof events - used, "%s %d %s; ", (const char *)context, type, path);
    pthread_mutex_unlock(&events_lock);
}

/* Events and completions share one thread, so this callback runs after all earlier events. */
static void done(int code, const struct Stat *stat, const void *flag) {
    (void)code;
    (void)stat;
    *(volatile int *)(uintptr_t)flag = 1;
}

static void print_events(const char *label) {
    volatile int is_done = 0;
    zoo_aexists(zh, "/", 0, done, (const void *)&is_done);
    for (int waited = 0; !is_done && waited < TIMEOUT_MS; waited++) usleep(1000);
    pthread_mutex_lock(&events_lock);
    printf("%s => %s\n", label, events);
    events[0] = 0;
    pthread_mutex_unlock(&events_lock);
}

static void creates(void) {
    const struct { const char *name; int mode; int64_t ttl; } modes[] = {
        {"persistent", ZOO_PERSISTENT, -1}, {"ephemeral", ZOO_EPHEMERAL, -1}, {"sequential", ZOO_PERSISTENT_SEQUENTIAL, -1},
        {"ephemeral sequential", ZOO_EPHEMERAL_SEQUENTIAL, -1}, {"container", ZOO_CONTAINER, -1},
        {"ttl", ZOO_PERSISTENT_WITH_TTL, 3600000}, {"sequential ttl", ZOO_PERSISTENT_SEQUENTIAL_WITH_TTL, 3600000}, {"unknown", 77, -1}};
    char path[100], created[100], label[150];
    struct Stat stat;
    for (size_t i = 0; i < sizeof modes / sizeof *modes; i++) {
        snprintf(path, sizeof path, "/c-client/%zu-", i);
        snprintf(label, sizeof label, "create2 %s", modes[i].name);
        int code = zoo_create2_ttl(zh, path, "abc", 3, &ZOO_OPEN_ACL_UNSAFE, modes[i].mode, modes[i].ttl, created, sizeof created, &stat);
        print_stat(label, code, &stat);
        snprintf(path, sizeof path, "/c-client/%zu+", i);
        snprintf(label, sizeof label, "create %s", modes[i].name);
        print_text(label, zoo_create_ttl(zh, path, "abc", 3, &ZOO_OPEN_ACL_UNSAFE, modes[i].mode, modes[i].ttl, created, sizeof created), created);
    }
    print_code("create again", zoo_create(zh, "/c-client/0-", "", 0, &ZOO_OPEN_ACL_UNSAFE, 0, NULL, 0));
    print_code("create without a parent", zoo_create(zh, "/none/a", "", 0, &ZOO_OPEN_ACL_UNSAFE, 0, NULL, 0));
    print_code("create below an ephemeral", zoo_create(zh, "/c-client/1-/a", "", 0, &ZOO_OPEN_ACL_UNSAFE, 0, NULL, 0));
    print_code("create with null", zoo_create(zh, "/c-client/null", NULL, -1, &ZOO_OPEN_ACL_UNSAFE, 0, NULL, 0));
    const char *paths[] = {"", "relative", "/", "/c-client//a", "/c-client/a/", "/c-client/.", "/c-client/..", "/c-client/./a", "/c-client/\x01", "/c-client/\x7f", "/c-client/\xc3\xa4", "/c-client/\xff", "/c-client/\xed\xa0\x80", "/c-client/\xf0\x9f\x98\x80"};
    for (size_t i = 0; i < sizeof paths / sizeof *paths; i++) {
        snprintf(label, sizeof label, "create path %zu", i);
        print_code(label, zoo_create(zh, paths[i], "", 0, &ZOO_OPEN_ACL_UNSAFE, 0, NULL, 0));
        snprintf(label, sizeof label, "get path %zu", i);
        int length = 0;
        print_code(label, zoo_get(zh, paths[i], 0, created, &length, NULL));
    }
}

static void reads_and_writes(void) {
    char data[TEXT_BYTES];
    int length = sizeof data;
    struct Stat stat;
    struct String_vector names = {0, NULL};
    print_stat("exists", zoo_exists(zh, "/c-client", 0, &stat), &stat);
    print_code("exists absent", zoo_exists(zh, "/none", 0, &stat));
    print_stat("get", zoo_get(zh, "/c-client/0-", 0, data, &length, &stat), &stat);
    length = sizeof data;
    int code = zoo_get(zh, "/c-client/null", 0, data, &length, &stat);
    printf("get null => %s, %d bytes\n", zerror(code), length);
    print_stat("set2", zoo_set2(zh, "/c-client/0-", "xy", 2, 0, &stat), &stat);
    print_code("set with a wrong version", zoo_set(zh, "/c-client/0-", "xy", 2, 7));
    print_stat("set null", zoo_set2(zh, "/c-client/0-", NULL, -1, -1, &stat), &stat);
    print_code("set absent", zoo_set(zh, "/none", "", 0, -1));
    code = zoo_get_children(zh, "/c-client", 0, &names);
    printf("children => %s, %d\n", zerror(code), names.count);
    deallocate_String_vector(&names);
    print_stat("children2", zoo_get_children2(zh, "/c-client", 0, &names, &stat), &stat);
    deallocate_String_vector(&names);
    print_code("children absent", zoo_get_children(zh, "/none", 0, &names));
    print_code("delete a parent", zoo_delete(zh, "/c-client", -1));
    print_code("delete with a wrong version", zoo_delete(zh, "/c-client/0-", 99));
    print_code("delete", zoo_delete(zh, "/c-client/0-", 2));
    print_code("delete absent", zoo_delete(zh, "/c-client/0-", -1));
}

static void access_lists(void) {
    struct ACL_vector acl;
    struct Stat stat;
    struct ACL mine = {ZOO_PERM_ALL, {"auth", ""}};
    struct ACL_vector all_mine = {1, &mine};
    print_code("auth acl anonymously", zoo_set_acl(zh, "/c-client/null", -1, &all_mine));
    print_code("add_auth", zoo_add_auth(zh, "digest", "alice:secret", 12, NULL, NULL));
    print_code("auth acl as alice", zoo_set_acl(zh, "/c-client/null", -1, &all_mine));
    int code = zoo_get_acl(zh, "/c-client/null", &acl, &stat);
    print_text("get_acl", code, code == ZOK && acl.count > 0 ? acl.data[0].id.id : "none");
    if (code == ZOK) deallocate_ACL_vector(&acl);
    print_code("set_acl with a wrong version", zoo_set_acl(zh, "/c-client/null", 9, &ZOO_OPEN_ACL_UNSAFE));
    print_code("get_acl absent", zoo_get_acl(zh, "/none", &acl, &stat));
}

static void transactions(void) {
    zoo_op_t ops[4];
    zoo_op_result_t results[4];
    struct Stat stat;
    char created[100];
    for (int is_wrong = 0; is_wrong < 2; is_wrong++) {
        zoo_create_op_init(&ops[0], "/c-client/multi", "a", 1, &ZOO_OPEN_ACL_UNSAFE, 0, created, sizeof created);
        zoo_set_op_init(&ops[1], "/c-client/multi", "bc", 2, is_wrong ? 7 : 0, &stat);
        zoo_check_op_init(&ops[2], "/c-client/multi", 1);
        zoo_delete_op_init(&ops[3], "/c-client/multi", 1);
        int code = zoo_multi(zh, 4, ops, results);
        printf("multi %d => %s: %d %d %d %d\n", is_wrong, zerror(code), results[0].err, results[1].err, results[2].err, results[3].err);
    }
    print_code("empty multi", zoo_multi(zh, 0, ops, results));
}

static void watches(void) {
    struct Stat stat;
    struct String_vector names = {0, NULL};
    char data[100];
    int length = sizeof data;
    zoo_create(zh, "/c-client/w", "", 0, &ZOO_OPEN_ACL_UNSAFE, 0, NULL, 0);
    zoo_wexists(zh, "/c-client/later", watcher, "exists", &stat);
    zoo_wget(zh, "/c-client/w", watcher, "data", data, &length, &stat);
    zoo_wget_children(zh, "/c-client/w", watcher, "children", &names);
    deallocate_String_vector(&names);
    zoo_create(zh, "/c-client/later", "", 0, &ZOO_OPEN_ACL_UNSAFE, 0, NULL, 0);
    zoo_set(zh, "/c-client/w", "x", 1, -1);
    zoo_create(zh, "/c-client/w/child", "", 0, &ZOO_OPEN_ACL_UNSAFE, 0, NULL, 0);
    print_events("watches");
    zoo_wget(zh, "/c-client/w", watcher, "data", data, &length, &stat);
    print_code("remove the wrong kind", zoo_remove_watches(zh, "/c-client/w", ZWATCHTYPE_CHILD, watcher, "data", 0));
    print_code("remove", zoo_remove_watches(zh, "/c-client/w", ZWATCHTYPE_DATA, watcher, "data", 0));
    print_code("remove again", zoo_remove_all_watches(zh, "/c-client/w", ZWATCHTYPE_DATA, 0));
    zoo_set(zh, "/c-client/w", "y", 1, -1);
    print_events("after its removal");
}

static void ensemble(void) {
    char text[TEXT_BYTES];
    int length = sizeof text;
    struct Stat stat;
    int code = zoo_getconfig(zh, 0, text, &length, &stat);
    printf("getconfig => %s, %s\n", zerror(code), length > 0 && strncmp(text, "server.1=", 9) == 0 ? "servers" : "something else");
    length = sizeof text;
    print_code("reconfig anonymously", zoo_reconfig(zh, NULL, "9", NULL, -1, text, &length, &stat));
}

int main(int argc, char **argv) {
    if (argc < 2) return 2;
    zoo_set_debug_level(ZOO_LOG_LEVEL_ERROR);
    zh = zookeeper_init(argv[1], watcher, 10000, NULL, "session", 0);
    for (int waited = 0; zoo_state(zh) != ZOO_CONNECTED_STATE && waited < TIMEOUT_MS; waited++) usleep(1000);
    print_code("create a folder", zoo_create(zh, "/c-client", "", 0, &ZOO_OPEN_ACL_UNSAFE, 0, NULL, 0));
    creates();
    reads_and_writes();
    access_lists();
    transactions();
    watches();
    ensemble();
    print_code("close", zookeeper_close(zh));
    return 0;
}
