import { describe, expect, test } from 'vitest'
import { ALLOCATION_MODULES, dominantShare } from '../../../../src/protocols/mesos/allocator/modules.ts'
import { AllocationSorter } from '../../../../src/protocols/mesos/allocator/sorter.ts'
import { planTaskLaunches } from '../../../../src/protocols/mesos/framework/placement.ts'
import {
  addResources,
  formatResources,
  resourcesFit,
  subtractResources,
  sumResources,
} from '../../../../src/protocols/mesos/resources.ts'
import { createFrameworkTask, generateTaskNames } from '../../../../src/protocols/mesos/scenario/specs.ts'
import { mesosScenario, run } from './support.ts'

const claim = (framework: string, cpus: number, mem_gb: number, weight = 1, rank = 0) => ({
  framework,
  role: '*',
  weight,
  allocated: { cpus, mem_gb },
  allocations: 0,
  rank,
})

describe('resources', () => {
  test('decimal amounts have no rounding errors: 0.1 + 0.2 is 0.3, and 0.3 - 0.1 is 0.2', () => {
    const tenth = { cpus: 0.1, mem_gb: 0.1 }
    const fifth = { cpus: 0.2, mem_gb: 0.2 }
    expect(addResources(tenth, fifth)).toEqual({ cpus: 0.3, mem_gb: 0.3 })
    expect(subtractResources(addResources(tenth, fifth), tenth)).toEqual(fifth)
    expect(sumResources(Array.from({ length: 10 }, () => tenth))).toEqual({ cpus: 1, mem_gb: 1 })
  })

  test('a demand fits if none of its resource types exceeds the supply', () => {
    expect(resourcesFit({ cpus: 4, mem_gb: 4 }, { cpus: 4, mem_gb: 4 })).toBe(true)
    expect(resourcesFit({ cpus: 1, mem_gb: 5 }, { cpus: 8, mem_gb: 4 })).toBe(false)
  })

  test('are formatted as in the figure', () => {
    expect(formatResources({ cpus: 0.5, mem_gb: 16 })).toMatchInlineSnapshot(`"<0.5 CPU, 16 GB>"`)
  })
})

describe('allocation modules', () => {
  const total = { cpus: 9, mem_gb: 18 }
  const order = (name: keyof typeof ALLOCATION_MODULES, claims: ReturnType<typeof claim>[]) => [
    ...new AllocationSorter(ALLOCATION_MODULES[name], claims, () => 1, total).order(),
  ]

  test('the dominant share is the largest share: in <9,18>, <1,4> is 22% of the memory and <3,1> is a third of the CPUs', () => {
    expect(dominantShare({ cpus: 1, mem_gb: 4 }, total)).toEqual({ dominant: 4 / 18, resource: 'mem_gb' })
    expect(dominantShare({ cpus: 3, mem_gb: 1 }, total)).toEqual({ dominant: 1 / 3, resource: 'cpus' })
  })

  test('drf: the smallest dominant share is next, and ties are broken by name', () => {
    expect(order('drf', [claim('A', 1, 4), claim('B', 3, 1)])).toEqual(['A', 'B'])
    expect(order('drf', [claim('A', 2, 8), claim('B', 3, 1)])).toEqual(['B', 'A'])
    expect(order('drf', [claim('A', 0, 4), claim('B', 2, 0)])).toEqual(['A', 'B'])
  })

  test('drf with weights: twice the weight halves the effective share', () => {
    expect(order('drf', [claim('A', 3, 0), claim('B', 5, 0, 2)])).toEqual(['B', 'A'])
  })

  test('fair considers only the CPUs', () => {
    expect(order('fair', [claim('A', 2, 1), claim('B', 1, 17)])).toEqual(['B', 'A'])
  })

  test('sum adds up the shares, so it can prefer the larger dominant share', () => {
    const claims = [claim('A', 3, 6), claim('B', 4, 1)]
    expect([order('drf', claims)[0], order('sum', claims)[0]]).toEqual(['A', 'B'])
  })

  test('priority follows the order in the scenario, regardless of the current allocations', () => {
    expect(order('priority', [claim('A', 0, 0, 1, 1), claim('B', 9, 18, 1, 0)])).toEqual(['B', 'A'])
  })

  test('priority satisfies a role’s quota first, even if that role has the lowest priority', () => {
    const tasks = [{ name: 'task 1', cpus: 8, mem_gb: 4, count: 4 }]
    const config = {
      agents: { count: 2, cpus: 8, mem_gb: 8 },
      allocator: 'priority',
      quota: [{ role: 'b', cpus: 8, mem_gb: 8 }],
      frameworks: [
        { name: 'A', role: 'a', tasks },
        { name: 'B', role: 'b', tasks },
      ],
    }
    const running = run(mesosScenario(config)).tasks.filter(({ state }) => state === 'running')
    expect(running.map(({ framework }) => framework).sort()).toEqual(['A', 'B'])
  })

  test('the dominant share in an empty cluster is 0', () => {
    expect(dominantShare({ cpus: 0, mem_gb: 0 }, { cpus: 0, mem_gb: 0 }).dominant).toBe(0)
  })

  test('setWeight changes which framework is next', () => {
    const tasks = [{ cpus: 1, mem_gb: 1, count: 4 }]
    const frameworks = [
      { name: 'A', role: 'ads', tasksPerOffer: 1, tasks },
      { name: 'B', tasksPerOffer: 1, tasks },
    ]
    const agents = [{ name: 'S1', cpus: 6, mem_gb: 6 }]
    const weigh = { do: 'setWeight', role: 'ads', weight: 2 }
    const turns = (actions: { do: string }[]) =>
      run(mesosScenario({ agents, frameworks }, actions)).offers.map(({ framework }) => framework)
    expect(turns([]).slice(0, 6)).toEqual(['A', 'B', 'B', 'A', 'B', 'A'])
    expect(turns([weigh]).slice(0, 6)).toEqual(['A', 'B', 'A', 'B', 'A', 'A'])
  })
})

describe('how a scheduler places tasks on an offer', () => {
  const spec = { name: 'task', job: null, cpus: 2, mem_gb: 2, duration_us: null, prefers: [] as string[] }
  const planner = (
    policy: 'greedy' | 'delay',
    prefers: readonly string[][],
    more: { tasksPerOffer?: number; hasWaited?: true } = {},
  ) => {
    const names = prefers.map((_, i) => `task ${i + 1}`)
    const tasks = prefers.map((own) => createFrameworkTask({ ...spec, prefers: own }))
    return {
      policy,
      tasksPerOffer: more.tasksPerOffer ?? null,
      queue: names,
      tasks: Object.fromEntries(names.map((name, i) => [name, tasks[i] as (typeof tasks)[number]])),
      waits: more.hasWaited ? { '': { timer: null } } : {},
    }
  }
  const parts = ['S1', 'S2', 'S3'].map((agent) => ({ agent, cpus: 4, mem_gb: 4 }))
  const placed = (...arguments_: Parameters<typeof planTaskLaunches>) =>
    planTaskLaunches(...arguments_).launches.map(({ agent }) => agent)

  test('greedy: uses the task’s preferred agent if the task fits there', () => {
    expect(placed(planner('greedy', [['S3'], ['S3'], ['S2']]), parts)).toEqual(['S3', 'S3', 'S2'])
  })

  test('greedy: spreads tasks over other agents if the preferred agent is not offered or is full', () => {
    expect(placed(planner('greedy', [['S9'], [], [], []]), parts)).toEqual(['S1', 'S2', 'S3', 'S1'])
    expect(placed(planner('greedy', [['S1'], ['S1'], ['S1']]), parts)).toEqual(['S1', 'S1', 'S2'])
  })

  test('an agent goes to a task whose input it stores, even if other tasks came first (EuroSys 2010, algorithm 1)', () => {
    const { launches } = planTaskLaunches(planner('greedy', [['S9'], ['S9'], ['S1']]), [
      { agent: 'S1', cpus: 4, mem_gb: 4 },
    ])
    expect(launches.map(({ task }) => task)).toEqual(['task 3', 'task 1'])
  })

  test('delay: a job waits for an agent that has its input, and then takes any agent (EuroSys 2010, algorithm 2)', () => {
    expect(planTaskLaunches(planner('delay', [['S9']]), parts)).toMatchObject({ launches: [], waiting: ['task 1'] })
    expect(placed(planner('delay', [['S9']], { hasWaited: true }), parts)).toEqual(['S1'])
    expect(placed(planner('delay', [[]]), parts)).toEqual(['S1'])
  })

  test('delay: a job restarts its wait after a local launch (algorithm 2: skipcount = 0)', () => {
    const found = planTaskLaunches(planner('delay', [['S9'], ['S2']], { hasWaited: true }), parts)
    expect(found).toMatchObject({ launches: [{ task: 'task 2', agent: 'S2' }], waiting: ['task 1'] })
  })

  test('delay: the wait starts when a job first declines an agent, and ends after wait_s', () => {
    const agents = [
      { name: 'S1', cpus: 2, mem_gb: 2 },
      { name: 'S2', cpus: 2, mem_gb: 2 },
    ]
    const input = { cpus: 2, mem_gb: 2, duration_s: 5, prefers: ['S2'] }
    const frameworks = (wait_s: number, policy = 'delay') => [
      { name: 'MPI', tasks: [{ ...input, duration_s: 30 }] },
      { name: 'Hadoop', policy, wait_s, tasks: [{ ...input, job: 'scan' }] },
    ]
    const hadoop = (wait_s: number, policy?: string) =>
      run(mesosScenario({ agents, frameworks: frameworks(wait_s, policy) })).tasks.find(
        ({ framework }) => framework === 'Hadoop',
      )
    // Hadoop is offered S1 within the first second.
    const impatient = hadoop(3)
    expect(impatient).toMatchObject({ agent: 'S1', local: false })
    expect(Math.floor((impatient?.started_us as number) / 1e6)).toBe(4)
    // Without a wait, Hadoop accepts the first offer.
    expect(hadoop(0)).toEqual(hadoop(0, 'greedy'))
    expect(hadoop(60)).toMatchObject({ agent: 'S2', local: true })
  })

  test('launches no more tasks than fit into the offer', () => {
    expect(
      placed(
        planner(
          'greedy',
          Array.from({ length: 9 }, () => []),
        ),
        parts,
      ),
    ).toHaveLength(6)
  })

  test('launches at most tasksPerOffer tasks, and reports when it reached that limit', () => {
    expect(planTaskLaunches(planner('greedy', [[], []], { tasksPerOffer: 1 }), parts)).toMatchObject({ atLimit: true })
    expect(planTaskLaunches(planner('greedy', [[]], { tasksPerOffer: 1 }), parts)).toMatchObject({ atLimit: false })
  })
})

describe('frameworks that decline offers', () => {
  const agents = [{ name: 'S1', cpus: 2, mem_gb: 2 }]
  const offersTo = (framework: string, actions: { do: string }[], idle = {}) =>
    run(
      mesosScenario({ agents, frameworks: [{ name: 'idle', refuse_s: 1, ...idle }] }, actions, {
        until_ms: 20_000,
      }),
    ).offers.filter((offer) => offer.framework === framework).length

  test('an idle framework gets no offers, unless it is configured not to suppress them', () => {
    expect(offersTo('idle', [])).toBe(0)
    expect(offersTo('idle', [], { suppresses: false })).toBeGreaterThan(2)
  })

  test('configure changes the refusal time and whether an idle framework suppresses offers', () => {
    const later = (more: object) => [{ do: 'configure', framework: 'idle', at_ms: 500, ...more }]
    expect(offersTo('idle', later({ refuse_s: 60 }), { suppresses: false })).toBe(2)
    expect(offersTo('idle', later({ suppresses: true }), { suppresses: false })).toBe(1)
  })

  test('a manual framework is offered the resources again, however often it declines', () => {
    const tasks = [{ cpus: 1, mem_gb: 1 }]
    const decline = { do: 'decline', framework: 'Hadoop', refuse_s: 1 }
    const { offers } = run(
      mesosScenario({ agents, frameworks: [{ name: 'Hadoop', policy: 'manual', tasks }] }, [
        ...Array.from({ length: 8 }, () => [decline, { do: 'advance', seconds: 3 }]).flat(),
        decline,
      ]),
    )
    expect(offers.map(({ outcome }) => outcome)).toEqual([...Array(9).fill('declined'), 'open'])
  })

  // A has the smaller share, so it gets the offers, but its task fits on no agent.
  const starving = {
    agents: [...agents, { name: 'S2', cpus: 4, mem_gb: 4 }],
    frameworks: [
      { name: 'A', refuse_s: 0, tasks: [{ cpus: 9, mem_gb: 9 }] },
      {
        name: 'B',
        tasks: [
          { cpus: 2, mem_gb: 2 },
          { cpus: 2, mem_gb: 2, duration_s: 1 },
        ],
        tasksPerOffer: 1,
      },
    ],
  }
  test.each([
    { do: 'configure', framework: 'A', refuse_s: 5 },
    { do: 'suppress', framework: 'A' },
  ])(
    'a starved framework gets an offer once the other framework stops taking all offers: $do',
    { tags: ['slow'] },
    (remedy) => {
      const last = (actions: { do: string }[]) => run(mesosScenario(starving, actions)).placed.at(-1)
      const late = { do: 'advance', seconds: 60 }
      expect(last([late])).toEqual(['B', 'task 2', null, 'waiting'])
      expect(last([late, remedy])).toEqual(['B', 'task 2', 'S2', 'finished'])
    },
  )
})

describe('task names', () => {
  test('continue from the number at the end of the given name', () => {
    expect(generateTaskNames('task 4', 3, 0)).toEqual(['task 4', 'task 5', 'task 6'])
    expect(generateTaskNames('map', 2, 0)).toEqual(['map 1', 'map 2'])
    expect(generateTaskNames(undefined, 2, 3)).toEqual(['task 4', 'task 5'])
    expect(generateTaskNames('map', 1, 9)).toEqual(['map'])
  })
})

test('a task takes its remote duration only on an agent without its input', () => {
  const task = { cpus: 8, mem_gb: 8, duration_s: 10, remote_duration_s: 25 }
  const tasks = [{ ...task, prefers: ['S1'], count: 2 }, task]
  const result = run(mesosScenario({ frameworks: [{ name: 'Hadoop', tasks }] }))
  expect(result.tasks.map(({ local, started_us, ended_us }) => [local, (ended_us - started_us) / 1e6])).toEqual([
    [true, 10],
    [false, 25],
    [null, 10],
  ])
})
