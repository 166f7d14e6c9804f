import type { ComponentProps, ReactNode } from 'react'
import { PresenterFooter } from './PresenterFooter.tsx'
import styles from './PresenterFrame.module.css'

interface PresenterFrameProps extends ComponentProps<'main'> {
  readonly topic: string
  readonly question?: string | undefined
  /** The right side of the footer, such as a `KeyStepDotsTrack`. */
  readonly progress?: ReactNode
}

/** A projected screen that is neither a run nor a lab page: the topic line, the content and the footer. */
export function PresenterFrame({ topic, question, progress, children, ...attributes }: PresenterFrameProps) {
  return (
    <main className={styles.frame} tabIndex={-1} data-ready="true" {...attributes}>
      <p className={styles.topic} data-topic-line>
        {topic}
      </p>
      <div className={styles.content}>{children}</div>
      <PresenterFooter question={question} progress={progress} />
    </main>
  )
}
