import { describe, expect, test } from 'vitest'
import { ScenarioRun } from '../../../../src/engine/run/run.ts'
import { narratedMesosProtocol } from '../../../../src/narration/mesos/protocol.ts'
import {
  EXAMPLE_TASK_SIZES,
  fillClusterByRule,
  getLargeTaskSizes,
} from '../../../../src/page-models/mesos/design/manualOffers.ts'
import { rankFrameworks } from '../../../../src/protocols/mesos/master/allocation.ts'
import { FIRST_MESOS_MASTER_NAME } from '../../../../src/protocols/mesos/state.ts'
import { findStep, mesosScenario, run } from './support.ts'

// These are the test cases of the Apache Mesos allocator (sorter_tests.cpp, hierarchical_allocator_tests.cpp), run
// through the master by messages. One megabyte there is a thousandth of a gigabyte here. An unanswered offer keeps
// counting toward its framework's share.

const agent = (name, cpus, mb) => ({ name, cpus, mem_gb: mb / 1000 })
const add = (name, cpus, mb) => ({ do: 'addAgent', agent: agent(name, cpus, mb) })
/** A framework that never answers by itself, so it holds on to its offers. */
const manualFramework = (name, role) => ({ name, role, policy: 'manual' })
const join = (name, role) => ({ do: 'addFramework', framework: manualFramework(name, role) })
const wait = { do: 'advance', seconds: 1.5 }

/** Returns the offers in order, as [framework, {agent: [CPU, MB]}]. */
function offersOf(config, actions) {
  const { offers } = run(mesosScenario({ agents: [], ...config }, actions, { until_ms: 200_000 }))
  return offers.map(({ framework, resources }) => [
    framework,
    Object.fromEntries(
      Object.entries(resources).map(([name, { cpus, mem_gb }]) => [name, [cpus, Math.round(mem_gb * 1000)]]),
    ),
  ])
}
const offerRecipients = (config, actions) => offersOf(config, actions).map(([framework]) => framework)

describe('the order of frameworks (sorter_tests.cpp)', () => {
  /** A framework whose endless task holds the given share of a cluster with 100 CPU and 100 GB. */
  const holding = (name, [cpus, mem_gb], more = {}) => ({
    name,
    role: name,
    tasks: cpus + mem_gb === 0 ? [] : [{ name: `${name} 1`, cpus, mem_gb }],
    ...more,
  })
  const HUNDRED = [
    { name: 'S1', cpus: 50, mem_gb: 99 },
    { name: 'S2', cpus: 50, mem_gb: 1 },
  ]
  function orderOf(frameworks, actions = []) {
    const world = new ScenarioRun(narratedMesosProtocol, mesosScenario({ agents: HUNDRED, frameworks }, actions))
    world.toEnd()
    return rankFrameworks(world.kernel.state(FIRST_MESOS_MASTER_NAME)).map(({ framework }) => framework)
  }
  const [a, b, c, d] = [holding('a', [5, 5]), holding('b', [6, 6]), holding('c', [1, 1]), holding('d', [3, 1])]

  test('DRF: a 5/5 and b 6/6 give the order a b, and adding c 1/1 and d 3/1 gives c d a b', () => {
    expect(orderOf([a, b])).toEqual(['a', 'b'])
    expect(orderOf([a, b, c, d])).toEqual(['c', 'd', 'a', 'b'])
  })

  test('DRF: removing a and shrinking b to 2/2 gives c b d, and adding e 1/5 with half the CPUs gives c b e d', () => {
    const shrunk = {
      ...b,
      tasks: [
        { name: 'b 1', cpus: 2, mem_gb: 2 },
        { name: 'b 2', cpus: 4, mem_gb: 4 },
      ],
    }
    const changes = [wait, { do: 'removeFramework', framework: 'a' }, { do: 'finish', framework: 'b', task: 'b 2' }]
    expect(orderOf([a, shrunk, c, d], changes)).toEqual(['c', 'b', 'd'])
    const e = holding('e', [1, 5])
    const fewer = { do: 'removeAgent', agent: 'S2' }
    expect(orderOf([a, shrunk, c, d], [...changes, fewer, { do: 'addFramework', framework: e }])).toEqual([
      'c',
      'b',
      'e',
      'd',
    ])
  })

  test('WDRF: shares are divided by their weights, so b 6/6 with weight 2 comes before a 5/5', () => {
    const heavy = { ...b, weight: 2 }
    const more = [holding('c', [4, 4]), holding('d', [10, 20], { weight: 10 })]
    expect(orderOf([a, heavy])).toEqual(['b', 'a'])
    expect(orderOf([a, heavy, ...more.slice(0, 1)])).toEqual(['b', 'c', 'a'])
    expect(orderOf([a, heavy, ...more])).toEqual(['d', 'b', 'c', 'a'])
    const remove = { do: 'removeFramework', framework: 'b' }
    expect(orderOf([a, heavy, ...more], [remove])).toEqual(['d', 'c', 'a'])
    const grown = [remove, { do: 'submit', framework: 'd', task: { name: 'd 2', cpus: 10, mem_gb: 25 } }]
    expect(orderOf([a, heavy, ...more], grown)).toEqual(['c', 'd', 'a'])
    const light = { do: 'addFramework', framework: holding('e', [1, 1], { weight: 0.1 }) }
    expect(orderOf([a, heavy, ...more], [...grown, light])).toEqual(['c', 'd', 'a', 'e'])
  })

  test('HierarchicalAllocation: a role’s share includes the shares of all its subroles', () => {
    const in_ = (role, amount) => holding(role.replaceAll('/', '-'), [amount, amount], { role })
    const [none, bc, bd] = [in_('a', 0), in_('b/c', 0), in_('b/d', 0)]
    expect(orderOf([none, bc, bd])).toEqual(['a', 'b-c', 'b-d'])
    expect(orderOf([in_('a', 6), bc, bd])).toEqual(['b-c', 'b-d', 'a'])
    expect(orderOf([in_('a', 6), in_('b/c', 4), in_('b/d', 3)])).toEqual(['a', 'b-d', 'b-c'])
    expect(orderOf([in_('a', 8), in_('b/c', 4), in_('b/d', 3)])).toEqual(['b-d', 'b-c', 'a'])
    expect(orderOf([in_('a', 8), in_('b/c', 4), in_('b/d', 3), in_('b/e/f', 3.5)])).toEqual([
      'a',
      'b-d',
      'b-e-f',
      'b-c',
    ])
  })
})

describe('which framework is offered an agent (hierarchical_allocator_tests.cpp)', () => {
  test('UnreservedDRF: frameworks of one role divide that role’s share', () => {
    const first = { frameworks: [manualFramework('f1', 'role1')] }
    const actions = [
      add('S1', 2, 1024),
      join('f2', 'role2'),
      add('S2', 1, 512),
      add('S3', 3, 2048),
      join('f3', 'role1'),
      add('S4', 4, 4096),
      join('f4', 'role1'),
      add('S5', 1, 512),
    ]
    expect(offerRecipients(first, actions)).toEqual(['f1', 'f2', 'f2', 'f3', 'f2'])
  })

  test('NestedRoleDRF: subroles divide the share of their parent role', () => {
    const first = { frameworks: [manualFramework('f1', 'a/b')] }
    const actions = [
      add('S1', 2, 1024),
      join('f2', 'a/c'),
      join('f3', 'd/e'),
      add('S2', 1, 512),
      join('f4', 'd/f'),
      add('S3', 2, 1024),
    ]
    expect(offerRecipients(first, actions)).toEqual(['f1', 'f3', 'f4'])
  })

  test('UpdateWeight: six equal agents are divided 3:3 with equal weights, 2:4 with weights 1:2, and 1:2:3 with weights 1:2:3', () => {
    const agents = Array.from({ length: 6 }, (_, i) => add(`S${i + 1}`, 2, 1024))
    const shares = (weights) => {
      const frameworks = weights.map((_, i) => manualFramework(`f${i + 1}`, `role${i + 1}`))
      const weigh = weights.map((weight, i) => ({ do: 'setWeight', role: `role${i + 1}`, weight }))
      const all = offerRecipients({ frameworks }, [...weigh, ...agents])
      return frameworks.map(({ name }) => all.filter((taker) => taker === name).length)
    }
    expect(shares([1, 1])).toEqual([3, 3])
    expect(shares([1, 2])).toEqual([2, 4])
    expect(shares([1, 2, 3])).toEqual([1, 2, 3])
  })

  test('SmallOfferFilterTimeout: a refusal of 1 s lasts until the next allocation, 60 s later', () => {
    const frameworks = [manualFramework('f1', 'r'), manualFramework('f2', 'r')]
    const decline = (framework, refuse_s) => ({ do: 'decline', framework, agents: ['S2'], refuse_s })
    const tick = { do: 'advance', seconds: 60 }
    const actions = [add('S1', 1, 512), add('S2', 1, 512), decline('f2', 1), tick, decline('f1', 0), tick]
    expect(offerRecipients({ frameworks, allocation_interval_s: 60 }, actions).slice(0, 4)).toEqual([
      'f1',
      'f2',
      'f1',
      'f2',
    ])
  })
})

describe('quota (hierarchical_allocator_tests.cpp)', () => {
  const frameworks = [manualFramework('f1', 'role1'), manualFramework('f2', 'role2')]
  const quota = (cpus, mb, limit) => [
    { role: 'role1', cpus, mem_gb: mb / 1000, ...(limit === undefined ? {} : { limit }) },
  ]
  const exactly = (cpus, mb) => quota(cpus, mb, { cpus, mem_gb: mb / 1000 })

  test('QuotaProvidesGuarantee: resources that f1 declines stay reserved for f1', () => {
    const decline = { do: 'decline', framework: 'f1', agents: ['S2'], refuse_s: 2 }
    const actions = [add('S1', 1, 512), add('S2', 1, 512), decline, { do: 'advance', seconds: 4 }]
    expect(offerRecipients({ frameworks, quota: quota(2, 1024) }, actions)).toEqual(['f1', 'f1', 'f1'])
  })

  test('a refusal applies to the part of an agent that a quota leaves over, even though more of the agent is free', () => {
    const silent = { do: 'suppress', framework: 'f1' }
    const decline = { do: 'decline', framework: 'f2', agents: ['S1'], refuse_s: 500 }
    const actions = [silent, add('S1', 2, 1024), decline, { do: 'advance', seconds: 4 }]
    expect(offersOf({ frameworks, quota: quota(1, 512) }, actions)).toEqual([['f2', { S1: [1, 512] }]])
  })

  test('QuotaProvidesLimit: a role with a limit of 0 gets nothing, and a role limited to half an agent gets that half', () => {
    const none = quota(0, 0, { cpus: 0, mem_gb: 0 })
    expect(offersOf({ frameworks, quota: none }, [add('S1', 2, 1024)])).toEqual([['f2', { S1: [2, 1024] }]])
    const half = quota(0, 0, { cpus: 1, mem_gb: 0.512 })
    expect(offersOf({ frameworks, quota: half }, [add('S1', 2, 1024)])).toEqual([
      ['f1', { S1: [1, 512] }],
      ['f2', { S1: [1, 512] }],
    ])
  })

  test('MultipleFrameworksInRoleWithQuota: the role’s frameworks divide the quota into one quarter and three quarters', () => {
    const first = {
      frameworks: [manualFramework('1a', 'role1')].map((item) => ({ ...item, name: 'f1a' })),
      quota: quota(4, 2048),
    }
    const decline = { do: 'decline', framework: 'f1a', agents: ['S3'], refuse_s: 5 }
    const actions = [add('S1', 1, 512), join('f1b', 'role1'), add('S2', 2, 1024), add('S3', 1, 512), decline, wait]
    expect(offerRecipients(first, actions)).toEqual(['f1a', 'f1b', 'f1a', 'f1b'])
    const accept = (framework, ...agents) => ({
      do: 'accept',
      framework,
      launches: agents.map(({ name, ...all }) => ({ task: `on ${name}`, agent: name, ...all })),
    })
    const launched = [accept('f1a', agent('S1', 1, 512)), accept('f1b', agent('S2', 2, 1024), agent('S3', 1, 512))]
    const { shares } = run(mesosScenario({ agents: [], ...first }, [...actions, ...launched]))
    expect(shares).toMatchObject({ f1a: { dominant: 0.25 }, f1b: { dominant: 0.75 } })
  })

  test('QuotaAllocationGranularity: an offer is trimmed to the quota, and the rest goes to a framework that joins later', () => {
    const first = { frameworks: [manualFramework('f1', 'role1')], quota: exactly(0.5, 200) }
    expect(offersOf(first, [add('S1', 1, 512), join('f2', 'role2')])).toEqual([
      ['f1', { S1: [0.5, 200] }],
      ['f2', { S1: [0.5, 312] }],
    ])
  })

  test('DRFWithQuota: resources beyond a satisfied quota go to the other frameworks', () => {
    const config = { frameworks, quota: exactly(0.25, 128) }
    expect(offersOf(config, [add('S1', 1, 512), add('S2', 1, 512)])).toEqual([
      ['f1', { S1: [0.25, 128] }],
      ['f2', { S1: [0.75, 384] }],
      ['f2', { S2: [1, 512] }],
    ])
  })

  test('QuotaAgainstStarvation: a framework that keeps declining is offered the agent again until another role gets a quota', () => {
    const refuse = { do: 'decline', framework: 'f2', agents: ['S2'], refuse_s: 0 }
    const setQuota = { do: 'setQuota', ...quota(2, 1024)[0] }
    const actions = [add('S1', 1, 512), add('S2', 1, 512), refuse, wait, refuse, wait, refuse, setQuota, wait]
    expect(offerRecipients({ frameworks }, actions)).toEqual(['f1', 'f2', 'f2', 'f2', 'f1'])
  })

  test('a limit below what the role’s tasks hold is refused; one below what it is offered takes offers back (Apache Mesos docs, "Quota")', () => {
    const worker = { name: 'f1', role: 'role1/sub', tasks: [{ cpus: 2, mem_gb: 2 }] }
    const limit = (cpus) => ({ do: 'setQuota', role: 'role1', limit: { cpus } })
    const config = {
      agents: [{ name: 'S1', cpus: 4, mem_gb: 4 }],
      frameworks: [worker, manualFramework('f3', 'role1')],
    }
    const [refused, lowered, kept] = [1, 3, 4].map((cpus) =>
      findStep(mesosScenario(config, [wait, limit(cpus)]), ({ input }) => input?.do === 'setQuota'),
    )
    const stateAfter = ({ master }) => [
      master.registry.quotas.role1?.limit,
      master.offers.map(({ framework }) => framework),
    ]
    expect(stateAfter(refused)).toEqual([undefined, ['f3']])
    expect(stateAfter(lowered)).toEqual([{ cpus: 3 }, []])
    expect(stateAfter(kept)).toEqual([{ cpus: 4 }, ['f3']])
    expect(refused.narration).toMatchInlineSnapshot(
      `"The master rejects the quota, because role role1 already holds 2 CPUs, 2 GB, which exceeds the limit."`,
    )
    expect(lowered.narration).toMatchInlineSnapshot(
      `"The master gives role role1 no guarantee and a limit of 3 CPUs for future allocations. It withdraws its offer to f3."`,
    )
    expect(kept.narration).toMatchInlineSnapshot(
      `"The master gives role role1 no guarantee and a limit of 4 CPUs for future allocations."`,
    )
  })

  test('a new master with quotas makes no offer until 80% of the agents have re-registered or 10 min have passed (hierarchical.cpp, recover)', () => {
    const agents = { count: 5, cpus: 1, mem_gb: 1 }
    const late = (count) => Array.from({ length: count }, (_, i) => ({ do: 'crash', node: `S${i + 1}` }))
    const firstOffer_s = (quotas, missing) => {
      const fail = [...late(missing), { do: 'crash', node: 'master' }, { do: 'recover', node: 'master' }]
      const config = { agents, frameworks: [manualFramework('f1', 'role1')], quota: quotas }
      const { offers } = run(mesosScenario(config, fail, { until_ms: 700_000 }))
      return Math.floor(offers.find(({ outcome }) => outcome === 'open').time_us / 1e6)
    }
    expect(firstOffer_s(quota(1, 1024), 1)).toBeLessThan(5)
    expect(firstOffer_s([], 2)).toBeLessThan(5)
    expect(firstOffer_s(quota(1, 1024), 2)).toBeGreaterThanOrEqual(600)
  })

  test('QuotaAbsentFrameworkWholeAgent: one of two agents is reserved for a role without a framework', () => {
    const config = { frameworks: [manualFramework('f2', 'role2')], quota: quota(2, 1024) }
    expect(offerRecipients(config, [add('S1', 2, 1024), add('S2', 2, 1024)])).toEqual(['f2'])
  })

  test('MultiQuotaAbsentFrameworks: a role with a framework gets its quota before a role without a framework', () => {
    const config = {
      frameworks: [manualFramework('f2', 'role2')],
      quota: [...quota(1, 1024), { role: 'role2', cpus: 2, mem_gb: 2.048 }],
    }
    expect(offersOf(config, [add('S1', 2, 2048)])).toEqual([['f2', { S1: [2, 2048] }]])
  })
})

test('serving the lower sum of shares gives Hadoop fewer tasks than a fixed half, but DRF does not', () => {
  // With this weight, a framework's weighted dominant share equals the sum of its two shares.
  const weightForSum = (mem_gb) => Math.max(1 / 10, mem_gb / 20) / (1 / 10 + mem_gb / 20)
  const tasksOfHadoop = (weightOf) => {
    const frameworks = Object.entries({ Pregel: 3, Hadoop: 2 }).map(([name, mem_gb]) => ({
      name,
      weight: weightOf(mem_gb),
      tasksPerOffer: 1,
      tasks: [{ cpus: 1, mem_gb, duration_s: 60, count: 8 }],
    }))
    const { tasks } = run(mesosScenario({ agents: [agent('S1', 10, 20_000)], frameworks }, [], { until_ms: 30_000 }))
    return tasks.filter(({ framework, state }) => framework === 'Hadoop' && state === 'running').length
  }
  expect([tasksOfHadoop(weightForSum), tasksOfHadoop(() => 1)]).toEqual([4, 5])
})

test.each(['sum', 'drf'] as const)(
  'the chapter’s model of the rule %s starts the same tasks as the master',
  { tags: ['slow'] },
  (allocator) => {
    const pairs = EXAMPLE_TASK_SIZES.flatMap((hadoop) => EXAMPLE_TASK_SIZES.map((pregel) => [hadoop, pregel] as const))
    for (const sizes of [...pairs, ...[4, 5, 6, 7, 8, 9, 10].map(getLargeTaskSizes)]) {
      const { counts } = fillClusterByRule(allocator, sizes)
      const frameworks = counts.map(({ name }, i) => ({
        name,
        tasksPerOffer: 1,
        tasks: [{ ...sizes[i], duration_s: 600, count: 12 }],
      }))
      const config = { agents: [agent('S1', 12, 24_000)], frameworks, allocator }
      const { tasks } = run(mesosScenario(config, [], { until_ms: 20_000 }))
      const running = counts.map(
        ({ name }) => tasks.filter(({ framework, state }) => framework === name && state === 'running').length,
      )
      expect(running, JSON.stringify(sizes)).toEqual(counts.map(({ shared }) => shared))
    }
  },
)
