import { memo, type ReactNode, Suspense, useEffect, useRef, useState } from 'react'
import type { Step } from '../../../engine/record/step.ts'
import type { WrittenFiles } from '../../../engine/scenario/writtenFiles.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { filesOfPythonJob, type PythonJob } from '../../../protocols/mapreduce/recorded/schema.ts'
import { SegmentedControl } from '../../../ui/controls/SegmentedControl.tsx'
import { lazyComponent } from '../../../ui/lazyComponent.ts'
import { NodeChip, type NodeChipStyleGetter } from '../../../ui/narration/NodeChip.tsx'
import styles from './PythonScriptsPane.module.css'

const VIEWS = { scripts: 'Your scripts', pseudocode: 'Pseudocode' } as const
const VIEWS_WITH_FILES = { files: 'Written files', ...VIEWS } as const

const WrittenFileList = lazyComponent(
  async () => (await import('../../../ui/code-editor/WrittenFileList.tsx')).WrittenFileList,
)

interface PythonScriptsPaneProps {
  /** One file can have several roles. */
  readonly job: Pick<PythonJob, 'mapper' | 'combiner' | 'reducer' | 'helpers'>
  readonly lastStep: Step | undefined
  readonly written: WrittenFiles | undefined
  readonly toneOf: NodeChipStyleGetter
  readonly pseudocode: ReactNode
}

/** Shows the user's scripts, and marks the script whose output the step replays. */
export function PythonScriptsPane({ job, written, lastStep, toneOf, pseudocode }: PythonScriptsPaneProps) {
  const [chosen, setView] = useState('files')
  const view = chosen === 'files' && written === undefined ? 'scripts' : chosen
  const ran = (line: string) => lastStep?.notes.some((note) => note.line === line)
  const running =
    (ran('map.combine') && job.combiner) || (ran('map.map') && job.mapper) || (ran('reduce.emit') && job.reducer)
  const node = lastStep?.node
  const list = useRef<HTMLElement>(null)
  useEffect(() => {
    const top = list.current?.querySelector<HTMLElement>('[aria-current]')?.offsetTop
    if (running && view === 'scripts' && top !== undefined) list.current?.scrollTo({ top })
  }, [running, view])
  return (
    <div className={styles.pane}>
      <SegmentedControl<string>
        label="Code to show"
        options={written ? VIEWS_WITH_FILES : VIEWS}
        value={view}
        onChange={setView}
      />
      {view === 'files' && written ? (
        <div className={styles.files}>
          <Suspense>
            <WrittenFileList {...written} />
          </Suspense>
        </div>
      ) : view === 'pseudocode' ? (
        pseudocode
      ) : (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the scripts
        <section ref={list} className={styles.scripts} aria-label={VIEWS.scripts} tabIndex={0}>
          {distinctItems(filesOfPythonJob(job))
            .filter(({ name }) => name.endsWith('.py'))
            .map((file) => (
              <figure key={file.name} aria-current={file === running || undefined}>
                <figcaption>
                  <b>{file.name}</b>
                  {file === running && node != null && (
                    <span>
                      running on <NodeChip address={node} tone={toneOf(node)} />
                    </span>
                  )}
                </figcaption>
                <ScriptLines text={file.text} />
              </figure>
            ))}
        </section>
      )}
    </div>
  )
}

/** A long line wraps further to the right than it starts, because indentation has a meaning in Python. */
const ScriptLines = memo(function ScriptLines({ text }: { text: string }) {
  return text
    .trimEnd()
    .replaceAll('\t', '    ')
    .split('\n')
    .map((line, i) => (
      <code key={i} style={{ marginLeft: `min(${Math.max(0, line.search(/\S/))}ch, 50%)` }}>
        {line.trimStart()}
      </code>
    ))
})
