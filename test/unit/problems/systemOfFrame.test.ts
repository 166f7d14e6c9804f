import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { Recorder } from '../../../src/engine/record/recorder.ts'
import { getLoadedProtocol, loadProtocol } from '../../../src/narration/registry.ts'
import { readProblemScenario } from '../../../src/problems/observedRun.ts'
import { SYSTEM_LOADERS } from '../../../src/problems/systems.ts'

/** Returns the texts of the system at the end of Build your own, after the user's actions. */
async function readSystemAfter(topic: string, build: string, actions: readonly object[]) {
  const start = JSON.parse(readFileSync(`public/scenarios/${build}.json`, 'utf8'))
  const [system] = await Promise.all([SYSTEM_LOADERS[topic](), loadProtocol(start.lab)])
  const protocol = getLoadedProtocol(start.lab)
  const scenario = readProblemScenario(protocol, { ...start, actions: [...start.actions, ...actions] })
  const recorder = new Recorder(protocol, scenario)
  recorder.advance(Number.POSITIVE_INFINITY)
  const { recording } = recorder
  return system.readScenario(system.applyFrame?.(scenario, recording.frame(recording.length)) ?? scenario)
}

test('a ring has the nodes that joined and the keys that were written, but no crashed node', async () => {
  const actions = [
    { do: 'join', node: 50, via: 3 },
    { do: 'crash', node: 21 },
    { do: 'put', from: 3, key: 45, value: 'a' },
  ]
  expect(await readSystemAfter('chord', 'chord-build', actions)).toMatchObject({ nodes: '3, 41, 50', keys: '45' })
})

test('a Mesos cluster has the added agents, but no crashed or removed agent', async () => {
  const actions = [
    ...['S2', 'S3'].map((name) => ({ do: 'addAgent', agent: { name, cpus: 2, mem_gb: 4 } })),
    { do: 'crash', node: 'S1' },
    { do: 'removeAgent', agent: 'S2' },
  ]
  expect(await readSystemAfter('mesos', 'mesos-build', actions)).toMatchObject({ agents: 'S3: 2 CPU, 4 GB' })
})

test('an HDFS cluster has the added datanodes, but no crashed datanode', async () => {
  const actions = [
    { do: 'addWorker', node: 'w7', rack: 'r3' },
    { do: 'crash', node: 'w1' },
  ]
  const texts = await readSystemAfter('hdfs', 'mapreduce-hdfs-build', actions)
  expect(texts?.racks.match(/w\d/g)?.toSorted()).toEqual(['w2', 'w3', 'w4', 'w5', 'w6', 'w7'])
})
