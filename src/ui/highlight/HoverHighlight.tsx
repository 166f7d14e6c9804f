import { type ReactNode, useEffect } from 'react'
import { glossaryTermName, splitAtGlossaryTerms } from '../../scene/glossary/terms.ts'
import { useLoadedRun } from '../../store/session/session.ts'
import { getElementRectInViewport } from '../dom/cssZoom.ts'
import { FeatureSlot } from '../slots.tsx'
import styles from './HoverHighlight.module.css'
import {
  type HighlightableElement,
  highlightRelatedElements,
  readMentionedItemFromElement,
} from './highlightRelated.ts'
import { useLabGlossary } from './TextWithGlossaryTerms.tsx'
import { useHoveredElement } from './useHoveredElement.ts'

/**
 * Highlights the hovered item everywhere on the page, shows the definition of a glossary term, and offers actions
 * on the item.
 */
export function HoverHighlight() {
  const { mark, isHeld } = useHoveredElement()
  return mark && <HighlightOfMark mark={mark} isHeld={isHeld} />
}

function HighlightOfMark({ mark, isHeld }: { mark: HighlightableElement; isHeld: boolean }) {
  const glossary = useLabGlossary()
  const opened = useLoadedRun()
  useEffect(() => {
    const page = mark.closest('main')
    return opened && page ? highlightRelatedElements(page, mark, opened) : undefined
  }, [mark, opened])
  if (!mark.isConnected || opened === undefined) return null
  const mention = isHeld ? readMentionedItemFromElement(mark) : undefined
  const term = mark.dataset.term ?? splitAtGlossaryTerms(mention?.text ?? '', glossary).find((item) => item.term)?.term
  if (term === undefined && mention === undefined) return null
  return (
    <ExplanationCard beside={mark}>
      {term !== undefined && (
        <p>
          <b>{glossaryTermName(term)}</b> {glossary[term]}
        </p>
      )}
      {isHeld && <FeatureSlot name="HoverActions" opened={opened} mention={mention} />}
    </ExplanationCard>
  )
}

/** A card below the hovered text, or above it if the text is in the lower half of the screen. */
function ExplanationCard({ beside, children }: { beside: HighlightableElement; children: ReactNode }) {
  const { left, top, bottom } = getElementRectInViewport(beside)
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
