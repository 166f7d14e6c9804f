import { describe, expect, test } from 'vitest'
import { withAgentCount, withFrameworkCount } from '../../../../src/labs/mesos/parameters/resizeCluster.ts'
import type { MesosConfig } from '../../../../src/protocols/mesos/scenario/config.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import { mesosScenario } from '../../protocols/mesos/support.ts'

const lecture = publicScenario('mesos-two-frameworks').config as MesosConfig
const agentNames = ({ agents }: MesosConfig) => (agents as { name: string }[]).map(({ name }) => name)
const frameworkNames = ({ frameworks }: MesosConfig) => frameworks.map(({ name }) => name)

describe('the number of agents', () => {
  test('added agents copy the last agent and get unused names', () => {
    const { agents } = withAgentCount(lecture, 5)
    expect(agentNames(withAgentCount(lecture, 5))).toEqual(['S1', 'S2', 'S3', 'S4', 'S5'])
    expect((agents as unknown[])[4]).toMatchObject({ cpus: 16, mem_gb: 16 })
  })

  test('after agents are removed, no task prefers a removed agent', () => {
    const config = withAgentCount(lecture, 1)
    expect(agentNames(config)).toEqual(['S1'])
    const preferred = config.frameworks.flatMap(({ tasks }) => tasks.flatMap(({ prefers }) => prefers))
    expect(preferred).toEqual(['S1', 'S1'])
  })

  test('for identical agents, only the count changes', () => {
    const config = mesosScenario({ agents: { count: 3, cpus: 4, mem_gb: 8 } }).config as MesosConfig
    expect(withAgentCount(config, 8).agents).toEqual({ count: 8, cpus: 4, mem_gb: 8 })
  })
})

describe('the number of frameworks', () => {
  test('added frameworks copy the tasks of the last framework and get unused names', () => {
    const config = withFrameworkCount(lecture, 4)
    expect(frameworkNames(config)).toEqual(['Hadoop', 'MPI', 'F3', 'F4'])
    expect(config.frameworks[3]?.tasks).toEqual(lecture.frameworks[1]?.tasks)
  })

  test('frameworks are removed from the end', () => {
    expect(frameworkNames(withFrameworkCount(lecture, 1))).toEqual(['Hadoop'])
  })
})
