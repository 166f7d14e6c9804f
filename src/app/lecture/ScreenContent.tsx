import type { CSSProperties, ReactNode } from 'react'
import type { ScreenPart } from '../../engine/lecture/screenParts.ts'
import { createFitContentRef } from '../../ui/dom/fitContent.ts'
import { ScreenBody } from './ScreenBody.tsx'
import styles from './TextScreenPage.module.css'

/** The parts of a key step are chosen to fit at 13 px. The smaller sizes catch a wrong estimate, as for a tall formula. */
const fitText = createFitContentRef(['tight', '19', '17', '16', '14', '13', '12', '11', '9', '7'])

interface ScreenContentProps {
  readonly part: ScreenPart | undefined
  readonly isBesideFigure?: boolean
  /** Follows the body, and shares its space. */
  readonly children?: ReactNode
}

/** The text below a headline or beside a figure. In presenter mode, it shrinks until it fits. */
export function ScreenContent({ part, isBesideFigure, children }: ScreenContentProps) {
  const { paragraph, list, code, image } = part?.body ?? {}
  const blockCount = [paragraph || list, code, image, children].filter(Boolean).length
  return (
    <div
      ref={fitText}
      className={`${styles.content} ${isBesideFigure ? styles.beside : ''}`}
      style={{ '--choices-height': part?.choicesHeight_em } as CSSProperties}
      data-layout={blockCount > 1 ? part?.layout : undefined}
      role="group"
      aria-label="Content"
      // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll a long text
      tabIndex={0}
    >
      {part?.body && <ScreenBody body={part.body} />}
      {children}
    </div>
  )
}
