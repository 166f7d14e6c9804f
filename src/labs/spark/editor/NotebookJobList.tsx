import { useMemo } from 'react'
import { serializeScenario } from '../../../engine/scenario/parse.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { formatShellCommand } from '../../../protocols/python/explainPythonError.ts'
import { linkToScenario } from '../../../store/url/linkToScenario.ts'
import styles from '../../../ui/code-editor/EditorDialog.module.css'
import { Button } from '../../../ui/controls/Button.tsx'
import { downloadFile } from '../../../ui/dom/download.ts'
import type { NotebookJobRun } from './runNotebookJob.ts'

/** Leads from the mrjob jobs of a notebook to their steps in the MapReduce lab. */
export function NotebookJobList({ jobs }: { readonly jobs: readonly NotebookJobRun[] }) {
  if (jobs.every(({ scenario }) => scenario === undefined)) return null
  return (
    <>
      <h3>MapReduce jobs</h3>
      {jobs.map(
        ({ finished: { job }, scenario }, i) =>
          scenario && (
            <p key={i} className={styles.note}>
              <code>{formatShellCommand([job.program.name, ...job.arguments])}</code>: <JobLink scenario={scenario} />
            </p>
          ),
      )}
    </>
  )
}

function JobLink({ scenario }: { readonly scenario: Scenario }) {
  const link = useMemo(() => linkToScenario(scenario), [scenario])
  return link === undefined ? (
    <>
      The run is too large for a link. Download it, and drop the file on the page.{' '}
      <Button onClick={() => downloadFile('job.json', 'application/json', serializeScenario(scenario))}>
        Download the run
      </Button>
    </>
  ) : (
    <a href={link} target="_blank" rel="noreferrer">
      Step through this job in a new tab
    </a>
  )
}
