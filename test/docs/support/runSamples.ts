import { type Command, commandsOf } from './commands.ts'
import { matchesOutput } from './output.ts'
import { type Page, type Sample, samplesOf } from './pages.ts'
import { compile, formatSample, isScenario, isScript } from './validateSamples.ts'
import { type Outcome, Workspace } from './workspace.ts'

const MAX_QUOTED_CHARACTERS = 600

const importsLibrary = (sample: Sample) =>
  isScript(sample) && /\b(?:from|import)\s*\(?['"]clusterscope['"/]/.test(sample.text)

/** Writes the files of a sample and returns the commands that run it. */
async function prepare(sample: Sample, workspace: Workspace): Promise<Command[]> {
  const { title } = sample.attributes
  if (title !== undefined) workspace.write(title, sample.text)
  if (isScenario(sample)) {
    workspace.write('.sample.json', sample.text)
    return [{ text: 'clusterscope run .sample.json', expectedStatus: 0, isServer: false }]
  }
  if (importsLibrary(sample)) {
    workspace.write('.sample.mjs', await compile(sample))
    return [{ text: 'node .sample.mjs', expectedStatus: 0, isServer: false }]
  }
  return sample.language === 'sh' ? commandsOf(sample.text) : []
}

/** Runs the samples of a page in order, in one folder, as a reader would. */
export async function runSamples(page: Page): Promise<string[]> {
  const workspace = new Workspace()
  const problems: string[] = []
  let outcomes: Outcome[] = []
  try {
    for (const sample of samplesOf(page)) {
      if ('output' in sample.attributes) {
        if (matchesOutput(sample, outcomes)) continue
        const printed = outcomes.map(({ stdout, stderr }) => stderr + stdout).join('')
        problems.push(`${formatSample(sample)}: not in the output: ${printed.slice(0, MAX_QUOTED_CHARACTERS)}`)
        continue
      }
      outcomes = []
      for (const { text, expectedStatus, isServer } of await prepare(sample, workspace)) {
        const outcome = await workspace.run(text, isServer)
        outcomes.push(outcome)
        if (outcome.status === expectedStatus) continue
        const name = sample.language === 'sh' ? text : formatSample(sample)
        problems.push(`${name}: exit status ${outcome.status}: ${outcome.stderr.slice(0, MAX_QUOTED_CHARACTERS)}`)
      }
    }
  } finally {
    workspace.remove()
  }
  return problems
}
