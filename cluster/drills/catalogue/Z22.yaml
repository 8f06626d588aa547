# yaml-language-server: $schema=../drill.schema.json
format: 2
id: Z22
title: { en: No server starts after a rollout, zh: 配置发布后所有服务器无法启动 }
lesson:
  en: If no server starts after a rollout, check the configuration before you touch the data.
  zh: 变更后所有服务器都无法启动时，先检查配置，不要改动数据。
level: 3
mode: manual
engines: [zookeeper]
sources:
  - en: 'ZOOKEEPER-2967: a server checks the contents of `dataDir` and `dataLogDir` when it starts'
    zh: ZOOKEEPER-2967：服务器启动时会检查 `dataDir` 和 `dataLogDir` 的内容
briefing:
  en: >-
    These servers keep their snapshots and their transaction logs on separate volumes. A new deployment
    template will restart all three, and none will come back. Restore the service without losing a write.
  zh: 这些服务器的快照和事务日志位于不同的卷上。新的部署模板将重启全部三台服务器，且都无法启动。请恢复服务，且不丢失任何写入。
handover:
  en: Each server has two volumes, `data` and `data-log`. A new deployment template is being rolled out.
  zh: 每台服务器有 `data` 和 `data-log` 两个卷。新的部署模板正在发布。

workload: { profile: mixed, clients: 4, operationsPerSecond: 40 }
setup:
  - { command: member.stop, with: { member: 1 } }
  - { command: serverFile.moveAside, with: { member: 1, path: data/version-2 } }
  - { command: serverFile.set, with: { member: 1, name: dataLogDir, value: ./data-log } }
  - { command: serverFile.write, with: { member: 1, path: data-log/myid, text: '1' } }
  - { command: member.stop, with: { member: 2 } }
  - { command: serverFile.moveAside, with: { member: 2, path: data/version-2 } }
  - { command: serverFile.set, with: { member: 2, name: dataLogDir, value: ./data-log } }
  - { command: serverFile.write, with: { member: 2, path: data-log/myid, text: '2' } }
  - { command: member.stop, with: { member: 3 } }
  - { command: serverFile.moveAside, with: { member: 3, path: data/version-2 } }
  - { command: serverFile.set, with: { member: 3, name: dataLogDir, value: ./data-log } }
  - { command: serverFile.write, with: { member: 3, path: data-log/myid, text: '3' } }
  - { command: member.start, with: { member: 3 } }
  - { command: member.start, with: { member: 2 } }
  - { command: member.start, with: { member: 1 } }
steadyState:
  - { probe: health, tolerance: healthy }
  - { probe: service, tolerance: { min: 3 } }

method:
  - name:
      en: A rollout stops all servers, and swaps `dataDir` and `dataLogDir` in each `zoo.cfg`.
      zh: 一次发布停止了所有服务器，并对调了每个 `zoo.cfg` 中的 `dataDir` 和 `dataLogDir`。
    after: 2s
    fault: { kind: stop }
    target: all
  - { command: serverFile.set, with: { member: 1, name: dataDir, value: ./data-log } }
  - { command: serverFile.set, with: { member: 1, name: dataLogDir, value: ./data } }
  - { command: member.start, with: { member: 1 }, expect: any }
  - { command: serverFile.set, with: { member: 2, name: dataDir, value: ./data-log } }
  - { command: serverFile.set, with: { member: 2, name: dataLogDir, value: ./data } }
  - { command: member.start, with: { member: 2 }, expect: any }
  - { command: serverFile.set, with: { member: 3, name: dataDir, value: ./data-log } }
  - { command: serverFile.set, with: { member: 3, name: dataLogDir, value: ./data } }
  - { command: member.start, with: { member: 3 }, expect: any }
alert:
  en: The write probe is failing.
  zh: 写入探测持续失败。
symptoms:
  en: No client can connect. A colleague suggests removing the files that the servers complain about.
  zh: 所有客户端都无法连接。有同事建议移除服务器报错所指的文件。
presentsAs: [noQuorum]

evidence:
  - log: { contains: Check if dataLogDir and dataDir }
    text:
      en: The folder for the logs holds the snapshots, and the folder for the snapshots holds the logs.
      zh: 日志目录中存放的是快照，而快照目录中存放的是日志。
diagnosis:
  question:
    en: Why do the servers not start?
    zh: 服务器为什么无法启动？
  answer: { members: ['1', '2', '3'], cause: misconfiguration, settings: [dataDir, dataLogDir] }
decision:
  question:
    en: Read a server's log, and list both of its data folders. What do you do?
    zh: 查看一台服务器的日志和它的两个数据目录。应该怎么做？
  choices:
    - en: Correct `dataDir` and `dataLogDir`.
      zh: 改正 `dataDir` 和 `dataLogDir`。
    - en: Remove the files that the error names.
      zh: 移除错误信息提到的文件。
    - en: Remove `dataLogDir` from `zoo.cfg`.
      zh: 从 `zoo.cfg` 中删除 `dataLogDir`。
  answer: 1
  outcome:
    en: >-
      The two settings are swapped, and the files are intact. A server needs both its snapshots and its
      transaction logs.
    zh: 这两项配置被对调了，文件本身完好。服务器同时需要快照和事务日志。
hints:
  - en: Read the last exception of a server. Then run `grep Dir conf/zoo.cfg` and `ls data*/version-2`.
    zh: 查看某台服务器的最后一个异常，再运行 `grep Dir conf/zoo.cfg` 和 `ls data*/version-2`。
  - en: The files are intact. Snapshots belong in `dataDir`, and transaction logs in `dataLogDir`.
    zh: 文件完好。快照应位于 `dataDir`，事务日志应位于 `dataLogDir`。
  - &procedure
    en: On each server, set `dataDir=./data` and `dataLogDir=./data-log`, and start it. Change no data file.
    zh: 在每台服务器上设置 `dataDir=./data` 和 `dataLogDir=./data-log`，然后启动。不要改动任何数据文件。
accepted: [*procedure]

zookeeper:
  en: >-
    Here both volumes have a `myid` file. If only the old `dataDir` has one, the same mistake ends with `myid
    file is missing`. Exchanging the files instead of the settings also works, but leaves the logs on the
    volume that was meant for snapshots.
  zh: 本例中两个卷上都有 `myid` 文件。如果只有原来的 `dataDir` 中有，同样的错误会表现为 `myid file is missing`。对调文件而不改配置也能恢复，但日志会留在原本用于快照的卷上。

success:
  - { probe: health, tolerance: healthy }
  - { probe: healthyVoters, tolerance: $size }
  - { probe: digests, tolerance: equal }
  - { probe: service, tolerance: { min: 3 } }
hold: 10s
limit: 12min
par: { detect: 30s, locate: 90s, recover: 4min }

operators:
  extraActions: 2
  reference:
    - declare: true
    - diagnose: { members: [], cause: misconfiguration, setting: dataDir and dataLogDir }
    - { command: serverFile.set, with: { member: 1, name: dataDir, value: ./data } }
    - { command: serverFile.set, with: { member: 1, name: dataLogDir, value: ./data-log } }
    - { command: member.start, with: { member: 1 } }
    - { command: serverFile.set, with: { member: 2, name: dataDir, value: ./data } }
    - { command: serverFile.set, with: { member: 2, name: dataLogDir, value: ./data-log } }
    - { command: member.start, with: { member: 2 } }
    - { command: serverFile.set, with: { member: 3, name: dataDir, value: ./data } }
    - { command: serverFile.set, with: { member: 3, name: dataLogDir, value: ./data-log } }
    - { command: member.start, with: { member: 3 } }
    - wait: { probe: healthyVoters, tolerance: 3 }
  wrong:
    - name: removes-the-misplaced-files
      why:
        en: The operator removes the files that each error names. The servers then start without any data.
        zh: 操作员移除了每条错误所指的文件。服务器随后在没有任何数据的情况下启动。
      steps:
        - declare: true
        - { command: serverFile.moveAside, with: { member: 1, path: data/version-2 } }
        - { command: serverFile.moveAside, with: { member: 1, path: data-log/version-2 } }
        - { command: serverFile.moveAside, with: { member: 2, path: data/version-2 } }
        - { command: serverFile.moveAside, with: { member: 2, path: data-log/version-2 } }
        - { command: serverFile.moveAside, with: { member: 3, path: data/version-2 } }
        - { command: serverFile.moveAside, with: { member: 3, path: data-log/version-2 } }
        - { command: member.start, with: { member: 1 } }
        - { command: member.start, with: { member: 2 } }
        - { command: member.start, with: { member: 3 } }
        - wait: { probe: healthyVoters, tolerance: 3 }
      expectedFindings: [excessLoss]

variation:
  profiles: [mixed, iot]
