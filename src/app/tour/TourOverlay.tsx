import { useEffect, useLayoutEffect } from 'react'
import { usePlayer } from '../../store/player/player.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { TOUCH_MEDIA_QUERY, useMediaQuery } from '../../ui/hooks/useMediaQuery.ts'
import './tour.css'
import { useRef } from 'react'
import type { IntroTourItem } from './tourParts.ts'
import { INTRO_TOUR_ITEMS } from './tourParts.ts'
import { endTour, syncTourWithSession, useTour } from './tourStore.ts'

const EDGES = ['top', 'right', 'bottom', 'left'] as const

/**
 * A note of the tour, shown beside the element that it describes (its anchor). The component measures the anchor and
 * passes its edges to tour.css, because many browsers do not support CSS anchor positioning.
 */
function TourNote({ part }: { part: IntroTourItem }) {
  const note = useRef<HTMLParagraphElement>(null)
  const selector = part.anchor
  useLayoutEffect(() => {
    const measure = () => {
      const rect = [...document.querySelectorAll(selector)]
        .map((anchor) => anchor.getBoundingClientRect())
        .findLast(({ width }) => width > 0)
      for (const edge of EDGES) note.current?.style.setProperty(`--anchor-${edge}`, `${rect?.[edge] ?? 0}px`)
    }
    measure()
    // An anchor also moves when the window changes size.
    const observer = new ResizeObserver(measure)
    for (const element of document.querySelectorAll(`body, ${selector}`)) observer.observe(element)
    return () => observer.disconnect()
  }, [selector])
  return (
    <p ref={note} data-beside={part.name}>
      {part.words}
    </p>
  )
}

/**
 * Shows the notes and buttons of the introductory tour, while tour.css reveals the page's elements one by one. Render
 * this component once per page.
 */
export function TourOverlay() {
  useEffect(syncTourWithSession, [])
  const { reached, fresh } = useTour()
  const shown = reached === undefined ? undefined : INTRO_TOUR_ITEMS.filter(({ at }) => at <= reached)
  const names = shown?.map(({ name }) => name).join(' ')
  const isTouch = useMediaQuery(TOUCH_MEDIA_QUERY)
  const wasPromptClicked = useRef(false)
  useLayoutEffect(() => {
    const { dataset } = document.documentElement
    if (names === undefined) delete dataset.firstMinute
    else dataset.firstMinute = names
    // The Next button replaces the prompt, so it takes over the focus.
    if (wasPromptClicked.current) document.querySelector<HTMLElement>('[data-next-step]')?.focus()
    wasPromptClicked.current = false
  }, [names])
  if (shown === undefined) return null
  const has = (part: string) => shown.some(({ name }) => name === part)
  const stepFromPrompt = () => {
    wasPromptClicked.current = true
    usePlayer.getState().forward()
  }
  return (
    <div className="first-minute">
      <div role="status">
        {fresh.map((part) => (
          <TourNote key={part.name} part={part} />
        ))}
      </div>
      {!has('timeline') && (
        <Button weight="solid" className="first-step" onClick={stepFromPrompt}>
          {isTouch ? 'Tap for the next step' : 'Press → for the next step'}
        </Button>
      )}
      {!has('header') && (
        <Button weight="quiet" className="first-skip" onClick={endTour}>
          Skip the tour
        </Button>
      )}
    </div>
  )
}
