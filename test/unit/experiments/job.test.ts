import { afterEach, describe, expect, test, vi } from 'vitest'
import { formatExperimentCommand } from '../../../src/experiments/commandLine.ts'
import { formatExperimentCsv, formatSweepCsv } from '../../../src/experiments/csv.ts'
import type { Experiment, ParameterSweep } from '../../../src/experiments/experiment.ts'
import {
  type ExperimentJob,
  type ExperimentJobReport,
  runExperimentJob,
} from '../../../src/experiments/experimentJob.ts'
import { validateCliParameters } from '../../../src/experiments/parameterValues.ts'
import { experimentNames, loadExperiment } from '../../../src/experiments/registry.ts'
import {
  buildSweepSeries,
  parameterValuesPerSweepRun,
  validateEveryRunOfSweep,
} from '../../../src/experiments/sweeps.ts'
import { startExperimentWorker } from '../../../src/labs/startExperimentWorker.ts'
import type { WorkerTaskMessage } from '../../../src/store/worker/serveWorkerTask.ts'
import { COIN_VALUES, coinExperiment, coinResult } from '../../support/coin.ts'

const sweep = coinExperiment.sweeps?.[0] as ParameterSweep

async function reportsOf(
  job: ExperimentJob,
  experiment: Experiment | undefined = coinExperiment,
): Promise<readonly ExperimentJobReport[]> {
  const reports: ExperimentJobReport[] = []
  await runExperimentJob(
    job,
    () => Promise.resolve(experiment),
    (report) => reports.push(report),
  )
  return reports
}

describe('an experiment job', () => {
  test('with one run reports its progress, its result and its end', async () => {
    expect(await reportsOf({ experiment: coinExperiment.name, points: [COIN_VALUES] })).toEqual([
      { kind: 'progress', share: 0.5 },
      { kind: 'result', result: coinResult(COIN_VALUES) },
      { kind: 'progress', share: 1 },
      { kind: 'done' },
    ])
  })

  test('with several points reports each result as it is ready, and the overall progress', async () => {
    const reports = await reportsOf({
      experiment: coinExperiment.name,
      points: parameterValuesPerSweepRun(sweep, COIN_VALUES),
    })
    const shares = reports.flatMap((report) => (report.kind === 'progress' ? [Number(report.share.toFixed(3))] : []))
    expect(shares).toEqual([0.167, 0.333, 0.5, 0.667, 0.833, 1])
    const means = reports.flatMap((report) => (report.kind === 'result' ? [report.result.summary.mean] : []))
    expect(means).toEqual([1, 2, 4])
  })

  test('that fails reports the reason and ends', async () => {
    const broken: Experiment = { ...coinExperiment, run: () => Promise.reject(new Error('no coin')) }
    const job = { experiment: coinExperiment.name, points: [COIN_VALUES, COIN_VALUES] }
    expect(await reportsOf(job, broken)).toEqual([{ kind: 'failed', why: 'no coin' }])
    const [unknown] = await (async () => {
      const reports: ExperimentJobReport[] = []
      await runExperimentJob({ experiment: 'chord/none', points: [] }, loadExperiment, (one) => reports.push(one))
      return reports
    })()
    expect(unknown).toEqual({ kind: 'failed', why: expect.stringContaining('chord/none') })
    expect(unknown.why).toMatchInlineSnapshot(`"There is no experiment named chord/none"`)
  })
})

describe('the worker of a job', () => {
  class TestWorker extends EventTarget {
    static last: TestWorker
    sent: unknown[] = []
    ended = false
    constructor(readonly address: URL) {
      super()
      TestWorker.last = this
    }
    postMessage(message: unknown) {
      this.sent.push(message)
    }
    terminate() {
      this.ended = true
    }
    say(data: WorkerTaskMessage<undefined, ExperimentJobReport>) {
      this.dispatchEvent(new MessageEvent('message', { data }))
    }
  }
  const job: ExperimentJob = { experiment: coinExperiment.name, points: [COIN_VALUES] }
  const start = () => {
    vi.stubGlobal('Worker', TestWorker)
    const reports: ExperimentJobReport[] = []
    const end = startExperimentWorker(job, (report) => reports.push(report))
    return { reports, end, worker: TestWorker.last }
  }
  afterEach(() => vi.unstubAllGlobals())

  test('receives the job, forwards its reports, and terminates after the last report', () => {
    const { reports, worker } = start()
    expect(worker.sent).toEqual([job])
    worker.say({ progress: { kind: 'progress', share: 0.25 } })
    expect(worker.ended).toBe(false)
    worker.say({ progress: { kind: 'done' } })
    worker.say({ result: undefined })
    expect([worker.ended, reports.map(({ kind }) => kind)]).toEqual([true, ['progress', 'done']])
  })

  test('terminates immediately on request', () => {
    const { end, worker } = start()
    end()
    expect(worker.ended).toBe(true)
  })

  test('reports a failed job if it cannot be loaded', () => {
    const { reports, worker } = start()
    worker.dispatchEvent(new Event('error'))
    expect([worker.ended, reports[0]?.kind]).toEqual([true, 'failed'])
  })
})

describe('a sweep', () => {
  test("combines the user's values, its fixed values and its swept values", () => {
    expect(parameterValuesPerSweepRun(sweep, { ...COIN_VALUES, fairCoin: false, seed: 9 })).toEqual(
      [2, 4, 8].map((tosses) => ({ tosses, side: 'heads', fairCoin: true, seed: 9 })),
    )
  })

  test('is plotted from the results so far', () => {
    const results = parameterValuesPerSweepRun(sweep, COIN_VALUES).slice(0, 2).map(coinResult)
    expect(buildSweepSeries(sweep, results)).toEqual([
      {
        name: 'heads',
        points: [
          [2, 1],
          [4, 2],
        ],
      },
    ])
  })

  test('reports validation errors for its points', () => {
    const wide = { ...sweep, values: [8, 2000] }
    const errors = validateEveryRunOfSweep(coinExperiment, wide, COIN_VALUES)
    expect(errors).toMatchObject([
      { path: 'tosses', requirement: { kind: 'domain', parameter: { min: 1, max: 1000 } } },
    ])
    expect(errors[0].text).toMatchInlineSnapshot(`"expected an integer 1..1000, got 2000"`)
    expect(validateEveryRunOfSweep(coinExperiment, sweep, COIN_VALUES)).toEqual([])
  })

  test.each(experimentNames)('%s: every sweep is valid with the default values', { tags: ['slow'] }, async (name) => {
    const experiment = (await loadExperiment(name)) as Experiment
    const checked = validateCliParameters(experiment, {})
    if (!('values' in checked)) throw new Error('The standard values do not fit')
    expect(
      (experiment.sweeps ?? []).flatMap((item) => validateEveryRunOfSweep(experiment, item, checked.values)),
    ).toEqual([])
  })
})

describe('a result as CSV', () => {
  test('a run has one row per summary value, series point and reference point, each with the parameters', () => {
    expect(formatExperimentCsv(coinResult(COIN_VALUES)).split('\r\n')).toEqual([
      'experiment,tosses,side,fairCoin,seed,kind,name,source,x,y',
      'chord/coin,10,heads,true,1,figure,mean,,,5',
      'chord/coin,10,heads,true,1,series,heads,,0,0.25',
      'chord/coin,10,heads,true,1,series,heads,,1,0.75',
      'chord/coin,10,heads,true,1,reference,half,"by ""definition""",5,0',
      'chord/coin,10,heads,true,1,reference,half,"by ""definition""",5,1',
      '',
    ])
  })

  test('a sweep has its finished points with their parameters, and the published points without parameters', () => {
    const results = parameterValuesPerSweepRun(sweep, COIN_VALUES).slice(0, 2).map(coinResult)
    const lines = formatSweepCsv(sweep, results).split('\r\n')
    expect(lines.slice(1, 4)).toEqual([
      'chord/coin,2,heads,true,1,series,heads,,2,1',
      'chord/coin,4,heads,true,1,series,heads,,4,2',
      'chord/coin,,,,,reference,heads,"Bernoulli 1713, part IV",2,1',
    ])
    expect(lines).toHaveLength(7)
    expect(formatSweepCsv(sweep, [])).toBe('')
  })

  test('a NaN result is an empty cell', () => {
    expect(formatExperimentCsv({ ...coinResult(COIN_VALUES), summary: { mean: Number.NaN } })).toContain('mean,,,\r\n')
  })
})

describe('the command line that reproduces a result', () => {
  test('lists every value, quoted where the shell requires it', () => {
    expect(formatExperimentCommand(coinExperiment, { ...COIN_VALUES, side: "it's tails" }, undefined)).toBe(
      "npx clusterscope experiment chord/coin --tosses 10 --side 'it'\\''s tails' --fairCoin true --seed 1",
    )
  })

  test('omits the parameters that a sweep sets', () => {
    expect(formatExperimentCommand(coinExperiment, COIN_VALUES, 0)).toBe(
      'npx clusterscope experiment chord/coin --sweep 1 --side heads --seed 1',
    )
  })
})
