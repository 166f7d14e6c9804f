import { type ComponentProps, createContext, type ReactNode, useContext } from 'react'
import { useCurrentLectureStopStore } from '../../store/presentedStop.ts'
import { useIsPresenting } from '../../store/view.ts'
import styles from './LabPageFrame.module.css'
import { TopicLink } from './TopicLink.tsx'
import { useIsChangingSettings } from './useScreenToggles.ts'

interface LabPageTopic {
  readonly title: string
  readonly path: string
  /** Replaces the topic line, if the page is one of several tabs. */
  readonly tabs?: ReactNode
}

/** The course topic that the open lab page belongs to. */
export const LabPageTopicContext = createContext<LabPageTopic | undefined>(undefined)

interface LabPageFrameProps extends ComponentProps<'div'> {
  /** The page's heading. It follows the topic in the topic line. */
  title: string
  /** The end of the topic line. */
  subtitle?: string
  /** Replaces the topic line and the heading, if the frame is the first screen of a run. */
  topicLine?: ReactNode
  /** The sentence, usually a `NarrationOrLectureHeadline`. */
  narration: ReactNode
  /** A few controls beside the sentence. Presenter mode hides them, unless one has `data-shown-to-audience`. */
  actions?: ReactNode
  /** A form to the left of the figure. The figure may then be long, and scrolls separately. */
  settings?: ReactNode
  /** The figure. */
  children: ReactNode
  /** Whether `actions` are the page's settings. Presenter mode then shows them below the figure on request. */
  areActionsSettings?: true
  /** A row of controls below the figure. */
  tools?: ReactNode
  /** The details to the right of the figure. */
  sidebar?: ReactNode
  /** A `LabPageTimeline` or a `LabPageFooter`. */
  footer?: ReactNode
}

/**
 * The frame of every lab page that is not a run. It has the margins, the topic line and the sentence of a run.
 * Presenter mode hides every element that has the attribute `data-aside`. If the page has less height than usual, the
 * frame sets `--min-figure-height`.
 */
export function LabPageFrame(props: LabPageFrameProps) {
  const { title, subtitle, topicLine, narration, areActionsSettings, ...others } = props
  const { actions, settings, children, tools, sidebar, footer, className, ...rest } = others
  const topic = useContext(LabPageTopicContext)
  // Presenter mode has its own topic line.
  const isPresenting = useIsPresenting()
  const areActionsBelow = useIsChangingSettings() && areActionsSettings
  const studiedTopic = useCurrentLectureStopStore((stop) => (stop.isStudying ? stop.topic : undefined))
  return (
    <div className={`${styles.frame} ${className ?? ''}`} data-projected {...rest}>
      <div className={styles.story} data-page-story>
        <div className={styles.narration}>
          {topic?.tabs}
          {topicLine ?? (
            <div className={isPresenting || topic?.tabs ? 'visually-hidden' : styles.topic}>
              {studiedTopic === undefined && !topic?.tabs && <>{topic && <TopicLink {...topic} />} · </>}
              <h1>{studiedTopic ?? title}</h1>
              {studiedTopic === undefined && subtitle && ` · ${subtitle}`}
            </div>
          )}
          <div className={styles.sentence}>{narration}</div>
        </div>
        {actions && !areActionsBelow && <div className={styles.actions}>{actions}</div>}
      </div>
      {settings && <div className={styles.settings}>{settings}</div>}
      <div className={styles.figure} data-page-figure>
        {children}
      </div>
      {(tools || areActionsBelow) && <div className={styles.tools}>{areActionsBelow ? actions : tools}</div>}
      {sidebar && <div className={styles.sidebar}>{sidebar}</div>}
      {footer}
    </div>
  )
}

/** A footer across the whole page. */
export function LabPageFooter({ className = '', ...attributes }: ComponentProps<'section'>) {
  return <section className={`${styles.footer} ${className}`} {...attributes} />
}

/** A footer with step controls. It stays visible while the page scrolls. */
export function LabPageTimeline({ className = '', ...attributes }: ComponentProps<'section'>) {
  return <LabPageFooter className={`${styles.timeline} ${className}`} aria-label="Timeline" {...attributes} />
}
