import { type ReactNode, useState } from 'react'
import { parseKeyStepHeadline } from '../../narration/story/keyStepClaims.ts'
import { useIsPresenting } from '../../store/view.ts'
import { BREAKPOINTS } from '../breakpoints.ts'
import { LabeledCheckbox } from '../controls/LabeledCheckbox.tsx'
import { type ElementSize, useMeasuredSize } from '../hooks/useElementSize.ts'
import { useMediaQuery } from '../hooks/useMediaQuery.ts'
import { InvariantStatusIcon } from '../invariants/InvariantStatusIcon.tsx'
import { NarrationOrLectureHeadline } from '../narration/Narration.tsx'
import styles from './CalculatorPage.module.css'
import { LabPageFooter, LabPageFrame } from './LabPageFrame.tsx'
import { useIsChangingSettings, useScreenToggles } from './useScreenToggles.ts'

/**
 * The layout of a page that shows computed results: a sentence above a figure or its table view, a sidebar, and a
 * footer.
 */
export function CalculatorPage({
  title,
  sentence,
  nodes = [],
  actions,
  tools,
  areToolsForTask = false,
  figure,
  table,
  sidebar,
  isSidebarOptional = false,
  footer,
}: {
  title: string
  /** The narration. Text between asterisks is highlighted. */
  sentence: string
  /** The nodes that the sentence mentions in brackets. */
  nodes?: readonly string[]
  actions?: ReactNode
  tools: ReactNode
  /** On a phone, such tools take the place of the actions, because the task's panel would cover them below the figure. */
  areToolsForTask?: boolean
  figure(availableSize: ElementSize): ReactNode
  table: ReactNode
  sidebar?: ReactNode
  /** Whether the sidebar stays closed until the user selects Details. Use it if the sidebar has no controls. */
  isSidebarOptional?: boolean
  footer?: ReactNode
}) {
  const [box, availableSize] = useMeasuredSize()
  const [asTable, setAsTable] = useState(false)
  const [showsDetails, setShowsDetails] = useState(false)
  const isPresenting = useIsPresenting()
  const needsControls = useScreenToggles().controls
  const areToolsAbove = useMediaQuery(BREAKPOINTS.phone) && areToolsForTask
  return (
    <LabPageFrame
      title={title}
      narration={<NarrationOrLectureHeadline sentence={parseKeyStepHeadline(sentence, nodes)} />}
      actions={areToolsAbove ? tools : actions}
      tools={
        <>
          {!areToolsAbove && tools}
          <div className={styles.toggles} data-aside={asTable ? undefined : true}>
            {isSidebarOptional && (
              <LabeledCheckbox label="Details" checked={showsDetails} onChange={setShowsDetails} data-aside />
            )}
            <LabeledCheckbox label="Table view" checked={asTable} onChange={setAsTable} />
          </div>
        </>
      }
      sidebar={(!isSidebarOptional || showsDetails || isPresenting) && sidebar}
      footer={
        footer && (
          <LabPageFooter className={styles.footer} data-aside={!needsControls || undefined}>
            {footer}
          </LabPageFooter>
        )
      }
    >
      <div ref={box} className={styles.figure}>
        {asTable ? (
          // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll this region
          <section className={styles.table} tabIndex={0} aria-label={`${title} (table view)`}>
            {table}
          </section>
        ) : (
          availableSize && figure(availableSize)
        )}
      </div>
    </LabPageFrame>
  )
}

interface CalculatorSectionProps {
  title: string
  showInPresenterMode?: true
  /** Presenter mode shows the section while the lecturer changes the settings. */
  hasMainSettings?: true
  children: ReactNode
}

/** A section of the sidebar or the footer. Presenter mode hides it unless `showInPresenterMode` is set. */
export function CalculatorSection({ title, showInPresenterMode, hasMainSettings, children }: CalculatorSectionProps) {
  const showsSettings = useIsChangingSettings() && hasMainSettings
  return (
    <section
      className={styles.section}
      aria-label={title}
      data-aside={showInPresenterMode || showsSettings ? undefined : true}
      data-main-settings={showsSettings || undefined}
    >
      <h2>{title}</h2>
      {children}
    </section>
  )
}

interface LabeledValueListProps {
  rows: readonly (readonly [name: string, value: string, isTrouble?: boolean])[]
}

/** A list of named values. A value that indicates a problem is marked with a cross. */
export function LabeledValueList({ rows }: LabeledValueListProps) {
  return (
    <dl className={styles.figures}>
      {rows.map(([name, value, isProblem]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd data-value={name}>
            {isProblem && <InvariantStatusIcon state="violated" />}
            {value}
          </dd>
        </div>
      ))}
    </dl>
  )
}
