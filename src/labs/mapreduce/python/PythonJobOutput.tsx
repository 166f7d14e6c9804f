import { useId } from 'react'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { MapReduceScenario } from '../../../protocols/mapreduce/config.ts'
import { prerecordedJobOf } from '../../../protocols/mapreduce/recorded/schema.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showInfoNotice } from '../../../store/notices.ts'
import { mainView } from '../../../store/view.ts'
import styles from '../../../ui/code-editor/EditorDialog.module.css'
import { useScrollToError } from '../../../ui/code-editor/editorParts.tsx'
import { WrittenFileList } from '../../../ui/code-editor/WrittenFileList.tsx'
import own from './PythonJobEditor.module.css'
import type { UnrecordedPythonJob } from './runPythonDraft.ts'

/** Shows the messages of a job that has just been recorded, and leads to the files that its tasks wrote. */
export function showPythonJobMessages(scenario: Scenario, messages: readonly string[]): void {
  const count = prerecordedJobOf((scenario as MapReduceScenario).config)?.written?.files.length
  const lines = count ? [...messages, `The Code panel lists ${formatCount(count, 'written file')}.`] : messages
  const action = count ? { label: 'Show the files', run: () => mainView.getState().showPane('Code') } : undefined
  if (lines.length > 0)
    showInfoNotice('Messages from your Python job', lines, { ...NOTICE_UNTIL_PAGE_CHANGES, isPersistent: true, action })
}

/** Shows the output of a job that has finished, but cannot be stepped through. */
export function UnrecordedJobOutput({ job }: { job: UnrecordedPythonJob }) {
  const headingId = useId()
  const note = useScrollToError(job)
  return (
    <section className={`${styles.column} ${own.output}`} aria-labelledby={headingId}>
      <h3 id={headingId}>Output of the last run</h3>
      <div ref={note} className={styles.note} role="alert">
        <p>The job has finished. Its steps were not recorded, because {job.reason}.</p>
        {job.messages.map((message, i) => (
          <p key={i}>{message}</p>
        ))}
      </div>
      <WrittenFileList {...job.output} />
    </section>
  )
}
