import type { LectureKeyStep } from '../../../engine/lecture/lectureKeyStep.ts'
import { showLoadErrorNotice } from '../../../store/notices.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { navigateToPath } from '../../routing/openPath.ts'
import styles from './ActivityPanel.module.css'

interface Props {
  readonly keyStep: LectureKeyStep
  /** The run on screen, or the page's URL state. Undefined until the attempt meets every goal. */
  readonly solved: LoadedRun | string | undefined
}

/** Appears in the panel of a task that the user has opened from the lecture editor. */
export function SampleSolutionControls({ keyStep, solved }: Props) {
  const record = (attempt: LoadedRun | string) =>
    import('../editor/recordSampleSolution.ts').then(
      ({ recordSampleSolution }) => recordSampleSolution(keyStep.id, attempt),
      () => showLoadErrorNotice('the lecture editor'),
    )
  return (
    <div className={styles.sampleSolution}>
      {solved === undefined ? (
        <p>Meet every goal to record your sample solution.</p>
      ) : (
        <Button weight="solid" onClick={() => void record(solved)}>
          Use as the sample solution
        </Button>
      )}
      <Button onClick={() => navigateToPath('/editor')}>Back to the editor</Button>
    </div>
  )
}
