import { type RefObject, useEffect, useEffectEvent, useRef } from 'react'
import { whenAnimationEnds } from '../../../store/player/stepAnimation.ts'
import { usePrefersReducedMotion } from '../../../ui/hooks/usePrefersReducedMotion.ts'

/**
 * Scrolls a choice into view when its explanation opens. A screen that opens with the explanation starts at its top.
 *
 * @param explained the index of that choice, or undefined before the answer.
 * @returns the ref for the list of choices.
 */
export function useScrollToExplanation(explained: number | undefined): RefObject<HTMLOListElement | null> {
  const list = useRef<HTMLOListElement>(null)
  const previous = useRef(explained)
  const behavior = usePrefersReducedMotion() ? 'instant' : 'smooth'
  const scrollTo = useEffectEvent((index: number) => {
    if (index === explained) list.current?.children[index]?.scrollIntoView({ block: 'nearest', behavior })
  })
  useEffect(() => {
    // The figure shows the answer first, because the scroll can hide a part of it.
    if (explained !== undefined && explained !== previous.current)
      void whenAnimationEnds().then(() => scrollTo(explained))
    previous.current = explained
  }, [explained])
  return list
}
