import type { ReactNode } from 'react'
import type { Sentence } from '../../../../engine/record/stepNote.ts'
import type { DirectoryPageState } from '../../../../page-models/chord/directory/directoryState.ts'
import { NarrationOrLectureHeadline } from '../../../../ui/narration/Narration.tsx'
import { LabPageFooter, LabPageFrame } from '../../../../ui/page/LabPageFrame.tsx'
import { useScreenToggles } from '../../../../ui/page/useScreenToggles.ts'
import styles from './DirectoryPageLayout.module.css'

type DirectorySection = DirectoryPageState['part']

const SECTIONS = [
  ['keys', 'Placing keys'],
  ['queries', 'Finding keys'],
] as const

/** The props of a section of the page. `onPart` switches to another section. */
export interface KeyDirectoryPageSectionProps<State> {
  state: State
  onState(state: State): void
  onPart(part: DirectorySection): void
}

interface DirectoryPageLayoutProps {
  part: DirectorySection
  onPart(part: DirectorySection): void
  sentence: Sentence

  children: ReactNode
  /** The step bar. It stays visible in a narrow box. */
  steps: ReactNode
  /** The section's buttons and settings, which appear beside the step bar. */
  bar: ReactNode
}

/** Lays out a section of the page like a lab: narration on top, then the figure, then the controls. */
export function DirectoryPageLayout({ part, onPart, sentence, children, steps, bar }: DirectoryPageLayoutProps) {
  const { load: isTask, controls: needsControls } = useScreenToggles()
  return (
    <LabPageFrame
      className={styles.page}
      title="Which node has the key?"
      narration={<NarrationOrLectureHeadline sentence={sentence} />}
      actions={
        !isTask && (
          <nav className={styles.parts} aria-label="Sections of this page">
            {SECTIONS.map(([id, label], i) => (
              <button key={id} type="button" aria-current={id === part ? 'page' : undefined} onClick={() => onPart(id)}>
                <span aria-hidden="true">{i + 1}</span> {label}
              </button>
            ))}
            <a href="#/chord/chord-lookup-37">Step through a lookup</a>
            <a href="#/chord/experiments/keys-moved">Measure larger rings</a>
          </nav>
        )
      }
      footer={
        <LabPageFooter className={styles.bottom} data-aside={!needsControls || undefined}>
          {!isTask && <div className={styles.steps}>{steps}</div>}
          <div className={styles.bar}>{bar}</div>
        </LabPageFooter>
      }
    >
      <div className={styles.figure} data-beside-task={isTask || undefined}>
        {children}
      </div>
    </LabPageFrame>
  )
}
