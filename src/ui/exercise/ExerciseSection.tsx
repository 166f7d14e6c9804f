import type { ReactNode } from 'react'
import styles from './ExerciseSection.module.css'

interface ExerciseSectionProps {
  title: string
  /** Muted text after the title. */
  subtitle?: ReactNode
  /** The rule behind the answer, shown below the content. Use `<b>` for its main point. */
  explanation?: ReactNode
  children: ReactNode
}

/**
 * A titled part of the answer. A `Table` inside gets the exercise style, and scrolls sideways if it is wide.
 */
export function ExerciseSection({ title, subtitle, explanation, children }: ExerciseSectionProps) {
  return (
    <div className={styles.section} data-detail="section">
      <h2>
        {title} {subtitle && <span data-detail="explanation">{subtitle}</span>}
      </h2>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll this region */}
      <section className={styles.content} tabIndex={0} aria-label={title}>
        {children}
      </section>
      {explanation && (
        <p className={styles.explanation} data-detail="explanation">
          {explanation}
        </p>
      )}
    </div>
  )
}
