import { ChevronLeft, ChevronRight, NotebookText, PenLine, Search, X } from 'lucide-react'
import type { ComponentProps, ReactNode } from 'react'
import { setPresenterMode, useIsPresenting } from '../../store/view.ts'
import { TextWithFormulas } from '../../ui/formula/TextWithFormulas.tsx'
import { stepCommands } from '../commands/stepCommands.ts'
import { createDialogOpener } from '../dialogs/dialogStore.ts'
import { closeInkTools, selectInkTool, useInkTools } from '../ink/inkTools.ts'
import { useFooterControls } from './footerControlsStore.ts'
import styles from './PresenterFooter.module.css'
import { openSpeakerViewBesidePresentation } from './presenterMode.ts'
import { useScreenNumber } from './screenNumberStore.ts'
import { WhatIfButton } from './WhatIfButton.tsx'

interface PresenterFooterProps extends ComponentProps<'section'> {
  /** The question to the class. */
  readonly question?: string
  /** A remark that is shown if there is no question, such as "End of run". */
  readonly status?: string
  /** The dots of the key steps, or a slider. */
  readonly progress?: ReactNode
  /** The button that opens a run's step. */
  readonly stepControl?: ReactNode
  /** Shows only the buttons, beside the topic line, so that a page without key steps keeps its full height. */
  readonly isCompact?: boolean
  readonly canGoBack?: boolean
  readonly canGoForward?: boolean
}

/** The footer of every projected screen. It never describes the next step, which only the speaker view shows. */
export function PresenterFooter({
  question,
  status,
  progress,
  stepControl,
  isCompact = false,
  canGoBack = true,
  canGoForward = true,
  ...attributes
}: PresenterFooterProps) {
  const presenting = useIsPresenting()
  const { current, typed } = useScreenNumber()
  const { controls } = useFooterControls()
  const isDrawing = useInkTools(({ tool }) => tool !== undefined)
  return (
    <section
      className={isCompact ? styles.compact : styles.footer}
      aria-label="Timeline"
      data-presenter-footer
      {...attributes}
    >
      <p className={styles.caption}>
        {current !== undefined && (
          <span className={styles.number} role="img" aria-label={`Slide ${current}`} data-screen-number>
            {current}
          </span>
        )}
        {typed !== '' ? (
          <b role="status">Press Enter to go to screen {typed}</b>
        ) : controls ? (
          controls
        ) : question === undefined ? (
          <span data-footer-text>{status}</span>
        ) : (
          <>
            <span data-footer-text>Question</span>{' '}
            <b data-footer-text data-long={question.length > MAX_LARGE_QUESTION_LENGTH || undefined}>
              <TextWithFormulas text={question} />
            </b>
          </>
        )}
      </p>
      <div className={styles.progress}>{progress}</div>
      {presenting && stepControl}
      <button
        type="button"
        className={styles.button}
        aria-label="Step back"
        title="Step back (←)"
        disabled={!canGoBack}
        onClick={() => runStepKey('ArrowLeft')}
      >
        <ChevronLeft />
      </button>
      <button
        type="button"
        className={styles.button}
        aria-label="Step forward"
        title="Step forward (→)"
        disabled={!canGoForward}
        onClick={() => runStepKey('ArrowRight')}
      >
        <ChevronRight />
      </button>
      {presenting && <WhatIfButton />}
      {presenting && (
        <button
          type="button"
          className={`${styles.button} ${styles.draw}`}
          aria-label="Draw"
          title="Draw (I)"
          aria-pressed={isDrawing}
          data-draw-button
          onClick={() => (isDrawing ? closeInkTools() : selectInkTool('pen'))}
        >
          <PenLine />
        </button>
      )}
      {presenting && (
        <button
          type="button"
          className={`${styles.button} ${styles.speaker}`}
          aria-label="Search"
          title="Search (/)"
          onClick={createDialogOpener('palette')}
        >
          <Search />
        </button>
      )}
      {presenting && (
        <button
          type="button"
          className={`${styles.button} ${styles.speaker}`}
          aria-label="Speaker view"
          title="Speaker view (S)"
          onClick={openSpeakerViewBesidePresentation}
        >
          <NotebookText />
        </button>
      )}
      {presenting && (
        <button
          type="button"
          className={`${styles.button} ${styles.exit}`}
          aria-label="Exit presenter mode"
          onClick={() => setPresenterMode(false)}
        >
          <X />
        </button>
      )}
    </section>
  )
}

/** A longer question gets a smaller font, so that it fits on two lines. */
const MAX_LARGE_QUESTION_LENGTH = 60

/** Runs the command of a key, so that the buttons always act like the keys. */
export function runStepKey(key: 'ArrowLeft' | 'ArrowRight' | ' '): void {
  stepCommands.find(({ keys, enabled }) => keys.includes(key) && enabled())?.run()
}
