import { type ReactNode, useEffect } from 'react'
import { askWhyAboutMention } from '../../features/why/askWhyAbout.ts'
import { useLabExplanations } from '../../features/why/labExplanations.ts'
import { askWhy } from '../../features/why/whyStore.ts'
import { glossaryTermName, splitAtGlossaryTerms } from '../../scene/glossary/terms.ts'
import { resolveMention } from '../../scene/mention.ts'
import type { OpenRun } from '../../store/session/openRun.ts'
import { Button } from '../controls/Button.tsx'
import { getViewportRect } from '../dom/cssZoom.ts'
import styles from './HoverHighlight.module.css'
import { getElementMention, type HighlightElement, highlightRelated } from './highlightRelated.ts'
import { useHoveredElement } from './useHoveredElement.ts'

/**
 * Highlights the hovered item everywhere on the page, shows the definition of a glossary term, and offers the "Why?"
 * actions.
 */
export function HoverHighlight({ opened }: { opened: OpenRun }) {
  const { glossary } = useLabExplanations()
  const { mark, isHeld } = useHoveredElement(opened.frame.last ?? opened.recording)
  useEffect(() => {
    const page = mark?.closest('main')
    return mark && page ? highlightRelated(page, mark, opened) : undefined
  }, [mark, opened])
  if (!mark?.isConnected) return null
  const mention = isHeld ? getElementMention(mark) : undefined
  const term = mark.dataset.term ?? splitAtGlossaryTerms(mention?.text ?? '', glossary).find((item) => item.term)?.term
  if (term === undefined && mention === undefined) return null
  return (
    <ExplanationCard beside={mark}>
      {term !== undefined && (
        <p>
          <b>{glossaryTermName(term)}</b> {glossary[term]}
        </p>
      )}
      {mention && (
        <Button onClick={() => askWhyAboutMention(mention, opened)}>
          {mention.kind === 'node' ? 'Explain this node’s state' : 'Show causes'}
        </Button>
      )}
      {mention && mention.kind !== 'node' && (
        <Button
          onClick={() =>
            askWhy({ tab: 'effects', step: resolveMention(mention, opened.frame, opened.protocol).origin ?? 0 })
          }
        >
          Show effects
        </Button>
      )}
      {isHeld && !mention && <Button onClick={() => askWhy({ tab: 'terms' })}>Open the glossary</Button>}
    </ExplanationCard>
  )
}

/** A card below the hovered text, or above it if the text is in the lower half of the screen. */
function ExplanationCard({ beside, children }: { beside: HighlightElement; children: ReactNode }) {
  const { left, top, bottom } = getViewportRect(beside)
  const height = top < window.innerHeight / 2 ? { top: bottom + 6 } : { bottom: window.innerHeight - top + 6 }
  return (
    <div
      className={styles.card}
      role="note"
      data-explains
      style={{ ...height, left: `clamp(8px, ${left}px, 100vw - 22em - 8px)` }}
    >
      {children}
    </div>
  )
}
