import { readdirSync } from 'node:fs'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  applyRandomFaults,
  changeLesson,
  findFlawsOfExplanation,
  findUnsupportedClaims,
  randomFaults,
} from '../../../support/changedRuns.ts'

const LESSONS = readdirSync('public/scenarios')
  .filter((file) => file.startsWith('mesos-'))
  .map((file) => file.replace('.json', ''))

const editFramework = (name, change) => ({
  edit: (document) => ({
    ...document,
    config: {
      ...document.config,
      frameworks: document.config.frameworks.map((old) => (old.name === name ? { ...old, ...change(old) } : old)),
    },
  }),
})

/** Performs an action at the first step at which the given number of tasks has reached the agents. */
function actAfterLaunches(name, count, action) {
  const launches = changeLesson(name).run.recording.steps.filter(({ input }) => input?.kind === 'runTask')
  return changeLesson(name, { actions: [{ ...action, at_step: launches[count - 1].index }] })
}

describe('the conclusion of a Mesos run', () => {
  it('names the tasks lost on a shared agent and the time to detect the crash', { tags: ['slow'] }, () => {
    const { conclusion, keySteps } = changeLesson('mesos-two-frameworks', {
      actions: [{ do: 'crash', node: 'S1', at_step: 21 }],
    })
    expect(conclusion).toMatch(
      /97 s instead of 7 s, because S1 crashed\..*S1 dead at 90 s.*tasks H1 and M1 then ran on S2/,
    )
    expect(keySteps.map(({ label }) => label)).toEqual(expect.arrayContaining(['Marked dead', 'Task lost', 'Retry']))
  })

  it('names only the task of the crashed agent', () => {
    const { conclusion } = changeLesson('mesos-two-frameworks', { actions: [{ do: 'crash', node: 'S2', at_step: 25 }] })
    expect(conclusion).toMatch(/96 s.*S2 crashed.*5 missed reports, and task H2 then ran on S1/)
  })

  it.each([{ wait_s: 0 }, { policy: 'greedy' }])('explains the loss of data locality with %o', (setting) => {
    const { conclusion } = changeLesson(
      'mesos-blue-file',
      editFramework('Hadoop', () => setting),
    )
    expect(conclusion).toMatch(
      /^Hadoop’s task H1 runs on S1 without data locality, because of the setting “Hadoop (scheduling greedily|waiting 0 s for data locality)”\. Task H1 started on S1 at 1 s instead of on S2 at 5 s\.$/,
    )
  })

  it('compares an oversized task with the largest agent', { tags: ['slow'] }, () => {
    const edit = editFramework('MPI', ({ tasks }) => ({ tasks: [{ ...tasks[0], cpus: 20 }] }))
    expect(changeLesson('mesos-two-frameworks', edit).conclusion).toMatch(
      /^MPI’s task M1 cannot run: it fits on no agent, because of the setting “20 CPUs for task M1”\.$/,
    )
  })

  it('lets Torch use all four GPUs, as the lesson answers', { tags: ['slow'] }, () => {
    const task = { cpus: 4, mem_gb: 12, gpus: 1, duration_s: 12, count: 2 }
    const { result, answer, causes, conclusion } = actAfterLaunches('mesos-gpus', 6, {
      do: 'submit',
      framework: 'Torch',
      task,
    })
    const torch = result.tasks.filter(({ framework }) => framework === 'Torch')
    expect(Math.max(...torch.map(({ started_us }) => started_us))).toBeLessThan(
      Math.min(...torch.map(({ ended_us }) => ended_us)),
    )
    expect(answer('shares')).toContain(
      'The dominant shares before the first task ends are 50% for Spark, 50% for Storm and 100% for Torch.',
    )
    expect(conclusion).toMatch(/^Torch’s last new task finishes after 18 s/)
    expect(causes).toEqual([])
  })

  it('says that master 3 takes over from master 2, as the lesson answers', { tags: ['slow'] }, () => {
    const { step } = changeLesson('mesos-three-masters').run.recording.milestones.find(
      ({ kind }) => kind === 'becomeLeader',
    )
    const { conclusion } = changeLesson('mesos-three-masters', { actions: [{ do: 'failMaster', at_step: step }] })
    expect(conclusion).toMatch(/M2 finishes after .* instead of 25 s.*master 3 took over/)
  })

  it('says that an agent which joins after all launches changes only the shares', { tags: ['slow'] }, () => {
    const action = { do: 'addAgent', agent: { name: 'S4', cpus: 8, mem_gb: 16 } }
    const { conclusion, causes } = actAfterLaunches('mesos-two-frameworks', 3, action)
    expect(conclusion).toMatch(
      /^The dominant shares before the first task ends are 15% for Hadoop and 10% for MPI, because of the addition of S4\.$/,
    )
    expect(causes[0].differences.filter(({ measure }) => !measure.startsWith('Dominant share'))).toEqual([])
  })

  it('does not call either fault enough if each blocks only some of the tasks', () => {
    const actions = ['A', 'B'].map((node) => ({ do: 'crash', node, at_ms: 2500 }))
    const { conclusion } = changeLesson('mesos-drf-contended', { actions })
    expect(conclusion).toMatch(/^\d+ tasks cannot run, because A and B crashed\. /)
  })

  it('counts the tasks that start at once on 100 agents', { tags: ['slow'] }, () => {
    const { answer } = changeLesson('mesos-200-agents', { config: { agents: { count: 100, cpus: 8, mem_gb: 16 } } })
    expect(answer('startedAtOnce')).toMatch(
      /^The agents start 550 of 600 tasks before the first task ends, because of the setting “100 agents”\. Task Sp191 started on S3 at 7 s instead of on S180 at 1 s\.$/,
    )
  })

  it('says what happens to the tasks of agent S3, as the lesson asks', { tags: ['slow'] }, () => {
    const { answer } = actAfterLaunches('mesos-jobs-and-tasks', 8, { do: 'crash', node: 'S3' })
    expect(answer('relaunched')).toMatch(/^3 tasks are launched again, because S3 crashed.*then ran on S1 and S2/)
  })

  it.each(LESSONS)('is well formed for %s', { tags: ['slow'] }, (name) => {
    expect(findFlawsOfExplanation(changeLesson(name))).toEqual([])
  })

  it('agrees with the result after random faults and settings', { tags: ['slow'], timeout: 120_000 }, async () => {
    const names = fc.constantFrom('mesos-two-frameworks', 'mesos-blue-file', 'mesos-drf-contended', 'mesos-remainder')
    const settings = fc.record({
      allocator: fc.constantFrom('drf', 'fair', 'sum', 'priority'),
      registration: fc.constantFrom('inOrder', 'together'),
      allocation_interval_s: fc.integer({ min: 1, max: 5 }),
    })
    await fc.assert(
      fc.property(names, settings, randomFaults, (name, config, faults) => {
        const changed = applyRandomFaults(name, faults, { config })
        const { kind, conclusion, result } = changed
        expect([...findFlawsOfExplanation(changed), ...findUnsupportedClaims(changed)]).toEqual([])
        if (kind === 'stuck') expect(result.tasks.some(({ state }) => state !== 'finished')).toBe(true)
        if (kind === 'remoteTask') expect(result.tasks.some(({ local }) => local === false)).toBe(true)
        const seconds = /^The last task finishes after ([\d.]+) s/.exec(conclusion)?.[1]
        if (seconds)
          expect(
            Math.abs(Math.max(...result.tasks.map(({ ended_us }) => ended_us)) / 1e6 - Number(seconds)),
          ).toBeLessThanOrEqual(0.5)
      }),
      { numRuns: 40 },
    )
  })
})

describe('the key steps and values of a changed Mesos run', () => {
  const headlineOf = ({ keySteps }, label) => keySteps.findLast((step) => step.label === label)?.headline
  const dropFirst = (kind) => {
    const { messages } = changeLesson('mesos-two-frameworks').run.recording
    const { id, sentStep } = messages.find(({ message }) => message.kind === kind)
    return changeLesson('mesos-two-frameworks', { actions: [{ do: 'drop', message: id, at_step: sentStep }] })
  }

  const addAgentAtEnd = (agent) => {
    const at_step = changeLesson('mesos-drf-contended').run.recording.length
    return changeLesson('mesos-drf-contended', { actions: [{ do: 'addAgent', agent, at_step }] })
  }

  it('explain why an added agent lowers the shares, and keep the share diagram', () => {
    const changed = addAgentAtEnd({ name: 'S2', cpus: 8, mem_gb: 16 })
    // 6 of 9 CPUs become 6 of 17 CPUs, and 12 of 18 GB become 12 of 34 GB.
    expect(headlineOf(changed, 'Shares fall')).toMatch(/has 17 CPUs, 34 GB\. .* falls from 67% to 35%\.$/)
    expect(changed.show).toEqual({ drf: true })
  })

  it('draw the agents separately if a task fits only into the sum of their free resources', () => {
    // A's task needs 1 CPU and 4 GB. Agent S1 has no free CPU, and agent S2 has too little memory.
    expect(addAgentAtEnd({ name: 'S2', cpus: 1, mem_gb: 1 }).show).toBeUndefined()
  })

  it('say when a share includes an open offer, and do not mark more started tasks as bad', { tags: ['slow'] }, () => {
    const at_step = changeLesson('mesos-drf-contended').keySteps[2].step
    const agent = { name: 'S2', cpus: 8, mem_gb: 16 }
    const changed = changeLesson('mesos-drf-contended', { actions: [{ do: 'addAgent', agent, at_step }] })
    expect(headlineOf(changed, 'Next offer')).toContain('(18% vs. A’s 50%). This comparison counts the open offer to A')
    expect(headlineOf(changed, 'Next offer')).toMatch(/with tasks alone, A has \d+%\.$/)
    expect(changed.reading('started')).toBe('9 of 12')
    expect(changed.outcome.filter(({ isBad }) => isBad)).toEqual([])
    expect(headlineOf(dropFirst('accept'), 'Next offer')).not.toContain('open offer')
  })

  it.each([
    ['accept', 15],
    ['offer', 15],
    ['runTask', 30],
  ])('tell that a dropped %s is repeated after %i s', { tags: ['slow'] }, (kind, seconds) => {
    expect(headlineOf(dropFirst(kind), 'Repeated')).toContain(`only after ${seconds} s`)
  })

  it('explain why strict priority passes over the lower share, and count the tasks of each framework', () => {
    const changed = changeLesson('mesos-drf-contended', { config: { allocator: 'priority' } })
    expect(headlineOf(changed, 'A again')).toMatch(/highest priority\. B is passed over.*\(0% vs\. 22%\)/)
    expect(changed.outcome.filter(({ isBad }) => isBad)).toEqual([])
    expect(changed.reading('started:B')).toBe('1 of 6')
  })
})

describe('a crash that the master has not noticed', () => {
  it('explains why a framework places a task on the crashed agent', () => {
    const changed = actAfterLaunches('mesos-two-frameworks', 2, { do: 'crash', node: 'S1' })
    expect(changed.keySteps.map(({ headline }) => headline).join()).toMatch(
      /M1 on S1. Agent S1 has crashed.*offer still lists it/,
    )
  })

  it('explains why the other framework gets no offer', () => {
    const { milestones } = changeLesson('mesos-drf-contended').run.recording
    const { step } = milestones.filter(({ kind, args }) => kind === 'offer' && args[0] === 'A')[1]
    const { conclusion } = changeLesson('mesos-drf-contended', { actions: [{ do: 'crash', node: 'A', at_step: step }] })
    expect(conclusion).toContain(
      '5 tasks of A cannot run, because A crashed. The master’s offer never reached A, so the offered resources stay locked.',
    )
  })
})

it('gives data locality as the reason for a launch on a preferred agent', { tags: ['slow'] }, () => {
  const { keySteps } = actAfterLaunches('mesos-blue-file', 2, { do: 'crash', node: 'S2' })
  expect(keySteps.findLast(({ label }) => label === 'Launch').headline).toMatch(/H1 on S3.*data locality/)
  const withoutPreferences = changeLesson('mesos-drf', { config: { allocator: 'priority' } })
  expect(withoutPreferences.keySteps.find(({ label }) => label === 'Launch').headline).not.toContain('locality')
})

it('an agent that crashes during a failover gets the registration timeout in the story', { tags: ['slow'] }, () => {
  const at_step = changeLesson('mesos-three-masters').run.recording.steps.find(({ kind }) => kind === 'crash').index
  const { keySteps, conclusion } = changeLesson('mesos-three-masters', {
    actions: [{ do: 'crash', node: 'S1', at_step }],
  })
  const text = keySteps.map(({ headline }) => headline).join(' ')
  expect(text).toContain('the leading master is down too')
  expect(text).toContain('because S1 has not registered again within 600 s')
  expect(text).not.toContain('missed reports')
  expect(conclusion).toContain('600 s')
})
