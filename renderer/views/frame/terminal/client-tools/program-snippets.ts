/** Small programs that connect and list the root, one for each client library. */
import type { Snippet, SnippetTarget } from './snippet.ts';

export function programSnippets(target: SnippetTarget): readonly Snippet[] {
  // A JSON string is a valid literal in each of these languages.
  const connect = JSON.stringify(target.connect);
  return [java(connect), curator(connect), kazoo(connect), node(connect), go(target), c(connect)];
}

const java = (connect: string): Snippet => ({
  id: 'java',
  name: 'Java',
  note: 'connect.note.java',
  files: [
    {
      name: 'Hello.java',
      language: 'java',
      text: `import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;

public class Hello {
  public static void main(String[] args) throws Exception {
    CountDownLatch connected = new CountDownLatch(1);
    ZooKeeper zk = new ZooKeeper(${connect}, 10_000, event -> {
      if (event.getState() == KeeperState.SyncConnected) connected.countDown();
    });
    connected.await();
    System.out.println(zk.getChildren("/", false));
    zk.close();
  }
}`,
    },
  ],
});

const curator = (connect: string): Snippet => ({
  id: 'curator',
  name: 'Curator',
  note: 'connect.note.curator',
  files: [
    {
      name: 'Hello.java',
      language: 'java',
      text: `import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.ExponentialBackoffRetry;

public class Hello {
  public static void main(String[] args) throws Exception {
    ExponentialBackoffRetry retry = new ExponentialBackoffRetry(100, 5);
    CuratorFramework client = CuratorFrameworkFactory.newClient(${connect}, retry);
    client.start();
    System.out.println(client.getChildren().forPath("/"));
    client.close();
  }
}`,
    },
  ],
});

const kazoo = (connect: string): Snippet => ({
  id: 'kazoo',
  name: 'kazoo (Python)',
  note: 'connect.note.kazoo',
  files: [
    { name: null, language: 'shell', text: 'pip install kazoo' },
    {
      name: 'hello.py',
      language: 'python',
      text: `from kazoo.client import KazooClient

zk = KazooClient(hosts=${connect})
zk.start()
print(zk.get_children("/"))
zk.stop()`,
    },
  ],
});

const node = (connect: string): Snippet => ({
  id: 'node',
  name: 'Node.js',
  note: 'connect.note.node',
  files: [
    { name: null, language: 'shell', text: 'npm install node-zookeeper-client' },
    {
      name: 'hello.cjs',
      language: 'javascript',
      text: `const { createClient } = require('node-zookeeper-client');

const client = createClient(${connect});
client.once('connected', () => {
  client.getChildren('/', (error, children) => {
    console.log(error ?? children);
    client.close();
  });
});
client.connect();`,
    },
  ],
});

/** The Go client has no chroot support. */
const go = ({ hosts, chroot }: SnippetTarget): Snippet => ({
  id: 'go',
  name: 'Go',
  note: 'connect.note.go',
  files: [
    {
      name: null,
      language: 'shell',
      text: 'go mod init hello\ngo get github.com/go-zookeeper/zk',
    },
    {
      name: 'main.go',
      language: 'go',
      text: `package main

import (
	"fmt"
	"strings"
	"time"

	"github.com/go-zookeeper/zk"
)

func main() {
	servers := strings.Split("${hosts}", ",")
	conn, _, err := zk.Connect(servers, 10*time.Second)
	if err != nil {
		panic(err)
	}
	defer conn.Close()
	children, _, err := conn.Children(${JSON.stringify(chroot || '/')})
	fmt.Println(children, err)
}`,
    },
  ],
});

const c = (connect: string): Snippet => ({
  id: 'c',
  name: 'C',
  note: 'connect.note.c',
  files: [
    {
      name: 'hello.c',
      language: 'c',
      text: `#include <stdio.h>
#include <unistd.h>
#include <zookeeper/zookeeper.h>

int main(void) {
  zhandle_t *zh = zookeeper_init(${connect}, NULL, 10000, NULL, NULL, 0);
  struct String_vector children;
  while (zoo_state(zh) != ZOO_CONNECTED_STATE) usleep(10000);
  if (zoo_get_children(zh, "/", 0, &children) == ZOK) {
    for (int i = 0; i < children.count; i++) puts(children.data[i]);
    deallocate_String_vector(&children);
  }
  return zookeeper_close(zh);
}`,
    },
    { name: null, language: 'shell', text: 'cc -DTHREADED hello.c -lzookeeper_mt -o hello && ./hello' },
  ],
});
