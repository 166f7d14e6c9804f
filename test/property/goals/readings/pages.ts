import { cross, max, min, range, rollup } from 'd3-array'
import { generateExampleKeys } from '../../../../src/page-models/chord/directory/keyPlacement.ts'
import { calculateBlockLossRisk, DISK_REPAIR_CHOICES } from '../../../../src/page-models/hdfs/diskFailures.ts'
import { FAILURE_ROUND_SLIDERS, recordFailureRound } from '../../../../src/page-models/hdfs/live/failureRound.ts'
import { fillClusterByRule } from '../../../../src/page-models/mesos/design/manualOffers.ts'
import { getTwoFrameworkRun } from '../../../../src/page-models/mesos/design/partitionModel.ts'
import { getRunWithTaskLength } from '../../../../src/page-models/mesos/design/waitingRuns.ts'
import { getOrCompute } from '../../../../src/protocols/collections.ts'
import { pickOne } from '../runAttempts.ts'
import type { PageReadings } from './reading.ts'

const valuesOf = (at: string) => Object.fromEntries(new URLSearchParams(at))

/** Lists the URL states with every combination of these values. */
const combine = (fields: Record<string, readonly (string | number)[]>): string[] =>
  Object.entries(fields)
    .map(([name, values]) => values.map((value) => `${name}=${value}`))
    .reduce((states, parts) => cross(states, parts, (state, part) => `${state}&${part}`))

const RING_AT_START = [4, 8, 15, 20, 32, 35, 44, 50, 58]

/** Toggles each ID, as the page's form does, and returns the URL state. */
function formatRingState(ids: readonly number[]): string {
  const nodes = new Set(RING_AT_START)
  const changes = ids.map((id) => (nodes.delete(id) ? `-${id}` : nodes.add(id) && `+${id}`))
  return `keys/32/221692/48/${ids.length + 1}/+50${changes.join('')}`
}

function hasTwoNewNodesAndEvenLoad(at: string): boolean {
  const nodes = new Set(RING_AT_START)
  for (const id of at.split('/+50')[1].match(/\d+/g)?.map(Number) ?? []) if (!nodes.delete(id)) nodes.add(id)
  const ownerOf = (key: number) => min([...nodes].filter((id) => id >= key)) ?? min(nodes)
  const loads = rollup(generateExampleKeys(32, 221692), ({ length }) => length, ownerOf)
  return nodes.size === 11 && RING_AT_START.every((id) => nodes.has(id)) && Number(max(loads.values())) <= 4
}

const isSafe = (replicas: number, repair) => calculateBlockLossRisk({ days: 1000, replicas, repair }) < 0.01
const canBeSafe = (replicas: number) => DISK_REPAIR_CHOICES.some((repair) => isSafe(replicas, repair))

const roundEnds = new Map()
function getEndOfRound(at: string) {
  const { replicas, timeout, racks, standby, round } = valuesOf(at)
  const design = { replicas: Number(replicas), timeout: Number(timeout), racks: Number(racks), standby }
  return round === '192' ? getOrCompute(roundEnds, at, () => recordFailureRound(design).at(-1)) : undefined
}
const survives = (at: string) => getEndOfRound(at)?.lost.length === 0
const stopsOf = (name: string) => FAILURE_ROUND_SLIDERS.find((slider) => slider.name === name)?.stops ?? []
const listDesigns = (standby: readonly string[], replicas = stopsOf('replicas')) =>
  combine({ replicas, timeout: stopsOf('timeout'), racks: [1, 2], standby, round: [192] })

const createBadDayReading = (firstGoal: string, standby: readonly string[]) => ({
  listStates: () => [...listDesigns(['off', 'on']), 'replicas=3&timeout=24&racks=2&standby=on&round=0'],
  goals: {
    [firstGoal]: (at: string) => survives(at) && standby.includes(valuesOf(at).standby),
    'No copy is wasted.': (at: string) => getEndOfRound(at)?.figure.wastedCount === 0,
    'Use no more replicas than needed.': (at: string) =>
      !listDesigns(standby, range(1, Number(valuesOf(at).replicas))).some(survives),
  },
})

const splitsOf = (at: string) =>
  valuesOf(at)
    .splits.toLowerCase()
    .split('\n')
    .map((line) => line.match(/[a-z]+/g) ?? [])

/** Counts a framework's waiting and running tasks from the start and end of each task. */
function countTasks(at: string, name: string) {
  const now_s = Number(valuesOf(at).time)
  const run = getTwoFrameworkRun('Pregel', 'static')
  const tasks = run.tasks.filter(({ framework }) => framework === name)
  return {
    waiting: tasks.filter(({ arrived_s, from_s }) => arrived_s <= now_s && now_s < from_s).length,
    running: tasks.filter(({ from_s, to_s }) => from_s <= now_s && now_s < to_s).length,
  }
}

const SIZES = cross(range(1, 4), range(1, 7), (cpus, memory) => `${cpus}x${memory}`)
const parseSize = (text: string) => ({ cpus: Number(text[0]), mem_gb: Number(text.slice(2)) })

/** Half of the cluster has 6 CPUs and 12 GB. */
const listLosers = (rule, sizes: readonly string[]) =>
  fillClusterByRule(rule, sizes.map(parseSize))
    .frameworks.filter(({ task, tasks }) => tasks < Math.floor(Math.min(6 / task.cpus, 12 / task.mem_gb)))
    .map(({ name }) => name)

/** Hadoop's tasks need 4 of 12 CPUs and 2 of 24 GB, and Pregel's tasks 1 CPU and 3 GB. */
function replayOffers(offers = '') {
  const counts = { H: 0, P: 0 }
  const fits = (name: string) => {
    const { H, P } = { ...counts, [name]: counts[name] + 1 }
    return 4 * H + P <= 12 && 2 * H + 3 * P <= 24
  }
  const shareOf = (name: string) => (name === 'H' ? 8 * counts.H : 3 * counts.P)
  let followsDrf = true
  for (const name of offers) {
    if (!fits(name)) continue
    followsDrf &&= ['H', 'P'].every((other) => !fits(other) || shareOf(name) <= shareOf(other))
    counts[name]++
  }
  return { followsDrf, isFull: !fits('H') && !fits('P') }
}

const resultsOfLength = (at: string) => getRunWithTaskLength(Number(valuesOf(at).length)).results

export const PAGE_READINGS: PageReadings = {
  'task-1y11d4j': {
    listStates: (random) => [
      ...cross(range(51, 64), range(0, 64, 3), (a, b) => formatRingState([a, b])),
      ...range(300).map(() => formatRingState([63, 53, pickOne(random, RING_AT_START), random.below(64)])),
      ...range(64).map((id) => formatRingState([63, 53, id])),
    ],
    goals: { 'With two new nodes, no node stores more than 4 keys.': hasTwoNewNodesAndEvenLoad },
  },
  'task-1vnq6jc': {
    listStates: () => combine({ days: [1000], replicas: range(1, 6), repair: DISK_REPAIR_CHOICES, run: [4] }),
    goals: {
      'The risk of a loss is below 1%.': (at) => isSafe(Number(valuesOf(at).replicas), valuesOf(at).repair),
      'Use the fewest replicas.': (at) => !range(1, Number(valuesOf(at).replicas)).some(canBeSafe),
      'Then use the slowest repair.': (at) =>
        DISK_REPAIR_CHOICES.find((repair) => isSafe(Number(valuesOf(at).replicas), repair)) === valuesOf(at).repair,
    },
  },
  'task-1345ec1': {
    listStates: () => combine({ log: ['off', 'on'], reports: ['off', 'on'], phase: ['before', 'failover', 'later'] }),
    goals: {
      'The client can still read log.txt after the active namenode is destroyed.': (at) =>
        /log=on&(reports=on&phase=failover|.*later)/.test(at),
      'The client does not have to wait.': (at) => valuesOf(at).reports === 'on',
    },
  },
  'task-19frx39': createBadDayReading('No block is lost.', ['off', 'on']),
  'task-cigbz6': createBadDayReading('No block is lost, without a standby.', ['off']),
  'task-1ya1m95': {
    listStates: (random) =>
      range(120).map(() => {
        const words = ['my', 'My', 'my,', 'cat', 'dog', 'car', 'sea']
        const createLine = () =>
          range(1 + random.below(2))
            .map(() => pickOne(random, words))
            .join(' ')
        const splits = range(2 + random.below(4))
          .map(createLine)
          .join('\n')
        return String(new URLSearchParams({ splits, combiner: pickOne(random, ['on', 'on', 'off']) }))
      }),
    goals: {
      'The most frequent word occurs exactly three times.': (at) =>
        max(rollup(splitsOf(at).flat(), ({ length }) => length, String).values()) === 3,
      'The combiner is on, but it saves no pair.': (at) =>
        valuesOf(at).combiner === 'on' && splitsOf(at).every((words) => new Set(words).size === words.length),
    },
  },
  'task-1vfuv1x': {
    listStates: () => combine({ figure: ['queues'], time: range(91) }),
    goals: {
      'Pregel has waiting tasks.': (at) => countTasks(at, 'Pregel').waiting > 0,
      'At the same time, Hadoop has idle CPUs.': (at) => countTasks(at, 'Hadoop').running < 8,
    },
  },
  'task-1xp36l0': {
    listStates: () => combine({ figure: ['fairness'], rule: ['sum'], hadoop: SIZES, pregel: SIZES }),
    goals: {
      'With the sum, a framework runs fewer tasks than in a fixed half.': (at) =>
        listLosers('sum', [valuesOf(at).hadoop, valuesOf(at).pregel]).length > 0,
    },
  },
  'task-8gbrq3': {
    listStates: () => combine({ figure: ['large-tasks'], memory: range(4, 11) }),
    goals: {
      'Pregel runs fewer tasks than in a fixed half.': (at) =>
        listLosers('drf', [`1x${valuesOf(at).memory}`, '1x3']).includes('Pregel'),
    },
  },
  'task-1c37bcx': {
    listStates: () =>
      range(2, 512).map(
        (bits) =>
          `figure=master&offers=${bits
            .toString(2)
            .slice(1)
            .replace(/./g, (bit) => 'HP'[bit])}`,
      ),
    goals: {
      'No more tasks fit.': (at) => replayOffers(valuesOf(at).offers).isFull,
      'Every offer followed DRF.': (at) => replayOffers(valuesOf(at).offers).followsDrf,
    },
  },
  'task-1cthf6v': {
    listStates: () => combine({ figure: ['task-length'], length: range(2, 61) }),
    goals: {
      'Pregel waits at most 15 s.': (at) => resultsOfLength(at).hasStarted && resultsOfLength(at).wait_s <= 15,
      'The utilization is at least 90%.': (at) => resultsOfLength(at).utilizationPercent >= 90,
    },
  },
}
