import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { NoteFigure } from './measure.ts'
import {
  describeQuorumModel,
  formatQuorumScenario,
  formatTimedVerdict,
  QUORUM_MODEL_PROPERTY,
  type QuorumModel,
  type TimedVerdict,
} from './quorumModel.ts'
import { runClusterscopeTimed, runTimed } from './runTimed.ts'

const MODELS: readonly QuorumModel[] = [
  { readers: 2, hasWriteBack: true },
  { readers: 2, hasWriteBack: false },
]

/** Optimization shortens SPIN's search but lengthens its compilation, so each level is tried and the best counts. */
const OPTIMIZATION_FLAGS = ['-O0', '-O1', '-O2']

interface SpinVerdict extends TimedVerdict {
  readonly details: string
}

function checkWithSpin(folder: string, { readers, hasWriteBack }: QuorumModel, optimization: string): SpinVerdict {
  const definitions = [`-DREADERS=${readers}`, `-DWRITE_BACK=${Number(hasWriteBack)}`]
  const generation = runTimed(folder, ['spin', ...definitions, '-a', 'model.pml'])
  // SAFETY and NOFAIR leave out the code for liveness, and -w20 avoids clearing a needlessly large hash table.
  const compilation = runTimed(folder, ['gcc', optimization, '-w', '-DSAFETY', '-DNOFAIR', '-o', 'pan', 'pan.c'])
  const { output, seconds } = runTimed(folder, ['./pan', '-n', '-w20'])
  const isComplete = output.includes('errors: 0') && !/Search not completed|depth too small/.test(output)
  const steps = { generation: generation.seconds, [`gcc ${optimization}`]: compilation.seconds, search: seconds }
  return {
    outcome: /pan:1: assertion violated/.test(output) ? 'violated' : isComplete ? 'holds' : 'bounded',
    states: Number(/(\S+) states, stored/.exec(output)?.[1]),
    seconds: generation.seconds + compilation.seconds + seconds,
    details: Object.entries(steps)
      .map(([step, time]) => `${step} ${time.toFixed(2)} s`)
      .join(', '),
  }
}

/** Checks a model with the command line in `checkout/lib`, and throws if the verdict is wrong. */
export function checkWithClusterscope(checkout: string, model: QuorumModel): TimedVerdict {
  const args = ['check', '-', '--property', QUORUM_MODEL_PROPERTY]
  const { output, seconds } = runClusterscopeTimed(checkout, args, formatQuorumScenario(model))
  const { outcome, states } = JSON.parse(output) as TimedVerdict
  assert.equal(outcome, expectedOutcomeOf(model))
  return { outcome, states, seconds }
}

const expectedOutcomeOf = ({ hasWriteBack }: QuorumModel) => (hasWriteBack ? 'holds' : 'violated')

/** Builds the command line as users install it. Like the installation of SPIN, this step is not timed. */
function buildCommandLine(folder: string): void {
  runTimed('.', ['npm', 'run', 'build:lib', '--', '--outDir', join(folder, 'lib')])
  copyFileSync('package.json', join(folder, 'package.json'))
}

/** Target: from the model's file to the verdict, Clusterscope takes less CPU time than SPIN. */
export function benchmarkAgainstSpin(note: NoteFigure): void {
  console.log('\nModel checker: CPU time from the file to the verdict in new processes, against SPIN')
  const missing = ['spin', 'gcc', 'bash'].filter((program) => spawnSync(program, ['--version']).error !== undefined)
  if (missing.length > 0) return console.log(`Skipped, because these programs are missing: ${missing.join(', ')}`)
  const folder = mkdtempSync(join(tmpdir(), 'spin-'))
  try {
    buildCommandLine(folder)
    copyFileSync('test/bench/quorumRegister.pml', join(folder, 'model.pml'))
    for (const model of MODELS) {
      const checker = checkWithClusterscope(folder, model)
      const spin = OPTIMIZATION_FLAGS.map((flag) => checkWithSpin(folder, model, flag)).reduce((best, next) =>
        next.seconds < best.seconds ? next : best,
      )
      assert.equal(spin.outcome, expectedOutcomeOf(model))
      const ratio = checker.seconds / spin.seconds
      const rows = [
        describeQuorumModel(model),
        `${formatTimedVerdict('Clusterscope', checker)}  (including the start of Node.js)`,
        `${formatTimedVerdict('SPIN', spin)}  (${spin.details})`,
        `  Clusterscope takes ${ratio.toFixed(2)} times SPIN's time`,
      ]
      note({ part: 'spin', ...model, checker, spin, ratio }, rows.join('\n'))
    }
  } finally {
    rmSync(folder, { recursive: true })
  }
}
