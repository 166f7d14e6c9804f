import { createRoot } from 'react-dom/client'
import { formatErrorLines } from '../../engine/scenario/createExpectedGotError.ts'
import { withScenarioFiles } from '../../engine/scenario/scenario.ts'
import { findLabById } from '../../labs/registry.ts'
import { assertScenarioFitsInBrowser } from '../../loading/pageLimits.ts'
import { prepareScenario } from '../../loading/prepareScenario.ts'
import { readScenarioDocument } from '../../loading/readScenario.ts'
import { getLoadedProtocol, loadProtocol } from '../../narration/registry.ts'
import { connectStores } from '../../store/connectStores.ts'
import { switchSteppingMode } from '../../store/player/player.ts'
import styles from '../embed/MinimalRunPage.module.css'
import { MinimalRunPage } from '../embed/MinimalRunPage.tsx'
import { openScenario } from '../routing/openScenario.ts'
import { Logo } from '../shell/Logo.tsx'
import { readStandaloneRun } from './standaloneRun.ts'

const PRODUCT_NAME = (
  <p className={styles.home}>
    <Logo />
    <span>Clusterscope</span>
  </p>
)
const root = createRoot(document.getElementById('root') as HTMLElement)

/** Shows the run stored in this page. It fetches and stores nothing, so the file works from any location. */
async function start(): Promise<void> {
  const run = readStandaloneRun()
  if (run === undefined) throw new Error('This file contains no run. To create one, choose “Export…” in Clusterscope.')
  const { lab } = run.scenario
  await loadProtocol(lab)
  const checked = readScenarioDocument(run.scenario)
  if (!checked.ok) throw new Error(formatErrorLines(checked.errors).join('\n'))
  const { scenario } = await prepareScenario(withScenarioFiles(checked.scenario, run.files), {
    now: () => performance.now(),
    beforeSimulation: (runnable) => assertScenarioFitsInBrowser(getLoadedProtocol(lab), runnable),
  })
  const views = await findLabById(lab)?.load()
  root.render(<MinimalRunPage views={views} home={PRODUCT_NAME} />)
  switchSteppingMode(run.pace)
  await openScenario(scenario, { builtIn: undefined }, { cursor: run.step })
}

connectStores()
start().catch((error: Error) =>
  root.render(
    <MinimalRunPage views={undefined} home={PRODUCT_NAME}>
      <main className={styles.other}>
        <p role="alert">{error.message}</p>
      </main>
    </MinimalRunPage>,
  ),
)
