import * as fc from 'fast-check'
import { beforeAll, describe, expect, test } from 'vitest'
import type { World } from '../../../../src/engine/kernel/world.ts'
import { findAgentCellAt, getAgentCellBox, layOutAgentGrid } from '../../../../src/labs/mesos/layout/agentGrid.ts'
import {
  buildAgentMapCells,
  describeAgentCell,
  getAgentActivityCategory,
  summarizeAgentUsage,
} from '../../../../src/labs/mesos/model/agentUsage.ts'
import { describeAgentExecutors } from '../../../../src/labs/mesos/text.ts'
import type { AgentState, MesosNodeState } from '../../../../src/protocols/mesos/state.ts'
import { mesosScenario } from '../../protocols/mesos/support.ts'
import { layOutMesosFrame, recordedMesos } from './support.ts'

describe('many agents drawn as squares', () => {
  test('all squares fit in the area, and a point in a square selects its agent', async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 20_000 }),
        fc.integer({ min: 150, max: 2000 }),
        fc.integer({ min: 150, max: 1000 }),
        fc.double({ min: 0, max: 1, noNaN: true }),
        (count, width, height, part) => {
          const grid = layOutAgentGrid(count, { x: 10, y: 20, width, height })
          const last = getAgentCellBox(grid, count - 1)
          expect(last.y + last.height).toBeLessThanOrEqual(20 + height + 1e-6)
          expect(getAgentCellBox(grid, grid.columns - 1).x + last.width).toBeLessThanOrEqual(10 + width + 1e-6)
          const index = Math.floor(part * (count - 1))
          const { x, y, width: size } = getAgentCellBox(grid, index)
          expect(findAgentCellAt(grid, { x: x + size / 2, y: y + size / 2 })).toBe(index)
        },
      ),
      { seed: 12, numRuns: 200 },
    )
  })

  const scenario = mesosScenario({
    agents: { count: 300, cpus: 8, mem_gb: 16 },
    frameworks: [
      { name: 'Hadoop', tasks: [{ name: 'task 1', cpus: 4, mem_gb: 2, count: 100 }] },
      { name: 'MPI', policy: 'manual', tasks: [{ name: 'task 1', cpus: 1, mem_gb: 2 }] },
    ],
  })
  let run: ReturnType<typeof recordedMesos>
  beforeAll(() => {
    run = recordedMesos(scenario)
  })

  test('squares replace the cards if the agents’ names do not fit', () => {
    const { marks } = layOutMesosFrame(run, run.length)
    expect(marks.map?.cells).toHaveLength(300)
    expect(marks.agents).toEqual([])
  })

  test('a square shows the resources that tasks use and the frameworks that have an offer', () => {
    const frame = run.frame(run.length) as World<MesosNodeState>
    const cells = buildAgentMapCells(frame, ['S1', 'S300'])
    expect(cells).toMatchObject([
      { held: [{ framework: 'Hadoop', share: 0.5 }], offeredTo: ['MPI'] },
      { held: [], offeredTo: ['MPI'] },
    ])
    expect(cells.map(getAgentActivityCategory)).toEqual(['allocated', 'offered'])
    expect(cells.map(describeAgentCell)).toMatchInlineSnapshot(`
      [
        "S1: 50% used by Hadoop, offered to MPI",
        "S300: offered to MPI",
      ]
    `)
    expect(summarizeAgentUsage(cells)).toMatchInlineSnapshot(`"2 agents: 2 offered to MPI"`)
  })

  test('a selected agent lists the first few tasks of each executor', () => {
    const attempt = (framework: string, task: number) => ({ framework, task: `task ${task}` })
    const tasks = [...[1, 2, 3, 4, 5].map((task) => attempt('Hadoop', task)), attempt('MPI', 7)]
    const state = { executors: { Hadoop: 1, MPI: 1, Spark: 1 }, tasks } as unknown as AgentState
    expect(describeAgentExecutors(state)).toMatchInlineSnapshot(
      `"Hadoop: task 1, task 2, task 3 and 2 more; MPI: task 7; Spark: idle"`,
    )
  })
})
