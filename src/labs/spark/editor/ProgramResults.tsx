import { useEffect, useRef } from 'react'
import { formatProgramPosition } from '../../../protocols/spark/python/notebook.ts'
import styles from '../../../ui/code-editor/EditorDialog.module.css'
import { OutputFiles } from '../panes/OutputFiles.tsx'
import { PrintedOutput } from '../panes/PrintedOutput.tsx'
import type { PythonResults } from './checkProgram.ts'
import { NotebookJobList } from './NotebookJobList.tsx'

interface ProgramResultsProps {
  readonly program: string
  readonly results: PythonResults
  /** The results may be below a long program. */
  readonly scrollsIntoView: boolean
}

/** The printed output, the files and the warnings of a Python program, in the editor. */
export function ProgramResults({
  program,
  results: { output, writtenFiles, warnings, jobs = [] },
  scrollsIntoView,
}: ProgramResultsProps) {
  const section = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (scrollsIntoView) section.current?.scrollIntoView({ block: 'center' })
  }, [scrollsIntoView])
  if (output === '' && !writtenFiles && warnings.length + jobs.length === 0) return null
  return (
    <div ref={section} className={styles.column}>
      {output !== '' && (
        <>
          <h3>Printed output</h3>
          <PrintedOutput text={output} />
        </>
      )}
      {jobs.length > 0 && <NotebookJobList jobs={jobs} />}
      {writtenFiles && (
        <>
          <h3>Output files</h3>
          <OutputFiles {...writtenFiles} />
        </>
      )}
      {warnings.length > 0 && <h3>Warnings</h3>}
      {warnings.map(({ line, text }, i) => (
        <p key={i}>
          In {formatProgramPosition(program, line)}: {text}
        </p>
      ))}
    </div>
  )
}
