import { Fragment } from 'react'
import type { PrerecordedJob } from '../../../protocols/mapreduce/recorded/schema.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { useActionFormOpenState } from '../../../ui/controls/openActionForm.ts'
import { Popup } from '../../../ui/menus/Popup.tsx'
import styles from './PrerecordedJobCommandsPopup.module.css'

/** Says why the controls cannot change the input and the settings of a prerecorded job. */
export const explainWhyRecordedJobIsFixed = ({ python, program }: PrerecordedJob): string =>
  (python ?? program)
    ? 'This run replays your Python job. To change its input, mappers, reducers, partitioner or combiner, click “Edit the job” and run it again.'
    : 'A recorded job cannot run its commands again, so its input, mappers, reducers, partitioner and combiner are fixed.'

export const SHOW_COMMANDS_LABEL = 'Show the commands'

/**
 * A popup that shows the commands of a prerecorded job as text. It replaces the text and job editors, because a
 * prerecorded job cannot be edited.
 */
export function PrerecordedJobCommandsPopup({ job }: { job: PrerecordedJob }) {
  const openState = useActionFormOpenState(SHOW_COMMANDS_LABEL)
  const jobs = [job, ...(job.later_jobs ?? [])]
  return (
    <Popup {...openState} trigger={<Button>{SHOW_COMMANDS_LABEL}</Button>} aria-label="Commands of the recorded job">
      <div className={styles.commands}>
        {jobs.map((each, i) => (
          <Fragment key={i}>
            {jobs.length > 1 && <b>Job {i + 1}</b>}
            <JobCommands job={each} />
          </Fragment>
        ))}
        <p>This page replays the recorded output of these commands. It never runs them.</p>
        <p>
          To change the input or the job, run <code>clusterscope</code> again.
        </p>
      </div>
    </Popup>
  )
}

function JobCommands({ job }: { job: PrerecordedJob }) {
  const { mapper, combiner, reducer, partitioner, comparator, reduces } = job
  const rows: readonly (readonly [name: string, code: string | undefined, fallback: string])[] = [
    ['Mapper', mapper, 'None: the input lines are the pairs'],
    ...(reduces.length === 0
      ? ([['Reducer', undefined, 'None: each map task writes an output file']] as const)
      : ([
          ['Combiner', combiner, 'None'],
          ['Partition by', partitioner?.options || undefined, 'Hash of the whole key'],
          ['Sort by', comparator?.options || undefined, 'Bytes of the whole key'],
          ['Reducer', reducer, 'None: the sorted pairs are the output'],
        ] as const)),
  ]
  return (
    <dl>
      {rows.map(([name, code, fallback]) => (
        <Fragment key={name}>
          <dt>{name}</dt>
          <dd>{code === undefined ? fallback : <code>{code}</code>}</dd>
        </Fragment>
      ))}
    </dl>
  )
}
