import { readFileSync } from 'node:fs'
import { createModelCheckQuery } from '../../src/engine/checker/createQuery.ts'
import { ModelChecker } from '../../src/engine/checker/modelChecker.ts'
import { loadScenarioFromText } from '../../src/library/loadScenario.ts'
import { getLoadedProtocol } from '../../src/narration/registry.ts'
import { cpu_ns, type NoteFigure } from './measure.ts'

/** Each file selects its bug with the constant `BUG`. */
const BUGS = [
  { file: 'paxos-three-ballots', bug: 'np', title: 'Paxos, accept does not raise the promise', bounds: {} },
  { file: 'paxos-three-ballots', bug: 'count', title: 'Paxos, a reply counts twice', bounds: { duplicates: 2 } },
  { file: 'paxos-three-ballots', bug: 'amnesia', title: 'Paxos, an acceptor forgets', bounds: { crashes: 1 } },
  { file: 'second-request', bug: 'stale', title: 'Mutex, old replies count', bounds: { timeouts: 3, repeats: 2 } },
  { file: 'second-request', bug: 'tie', title: 'Mutex, no tie-break', bounds: {} },
]

/** Prints the CPU time until each bug's counterexample is found and shortened, with and without random runs. */
export async function benchmarkTimeToFindBugs(note: NoteFigure): Promise<void> {
  console.log('\nModel checker: CPU time to find a seeded bug, with random runs and with only the exhaustive search')
  for (const { file, bug, title, bounds } of BUGS) {
    const source = readFileSync(`test/cases/protocols/${file}.js`, 'utf8').replace(/BUG = '\w+'/, `BUG = '${bug}'`)
    const document = { schema: 'clusterscope/1', lab: 'custom', title, config: { source }, actions: [] }
    const scenario = await loadScenarioFromText(JSON.stringify(document))
    const [withRuns, exhaustive] = [false, true].map((skipsRandomRuns) => {
      const query = createModelCheckQuery(getLoadedProtocol('custom'), scenario, 0, { bounds })
      globalThis.gc?.()
      const start = cpu_ns()
      const { outcome } = new ModelChecker({ ...query, skipsRandomRuns }).search()
      return { outcome, seconds: (cpu_ns() - start) / 1e9 }
    })
    const format = ({ outcome, seconds }) => `${outcome} after ${seconds.toFixed(1)} s`
    const ratio = exhaustive.seconds / withRuns.seconds
    note(
      { part: 'bugs', title, withRuns, exhaustive, ratio },
      `${title}: ${format(withRuns)}; exhaustive only: ${format(exhaustive)} (${ratio.toFixed(1)} times as long)`,
    )
  }
}
