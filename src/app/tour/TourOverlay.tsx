import { useEffect, useLayoutEffect } from 'react'
import { usePlayer } from '../../store/player/player.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { TOUCH_MEDIA_QUERY, useMediaQuery } from '../../ui/hooks/useMediaQuery.ts'
import './tour.css'
import { TourNote } from './TourNote.tsx'
import { TOUR_PARTS } from './tourParts.ts'
import { endTour, syncTourWithSession, useTour } from './tourStore.ts'

/** The notes and buttons of the introductory tour. tour.css reveals the parts of the page. Render it once per page. */
export function TourOverlay() {
  useEffect(syncTourWithSession, [])
  const { reached, fresh } = useTour()
  const shown = reached === undefined ? undefined : TOUR_PARTS.filter(({ at }) => at <= reached)
  const names = shown?.map(({ name }) => name).join(' ')
  const isTouch = useMediaQuery(TOUCH_MEDIA_QUERY)
  useLayoutEffect(() => {
    const { dataset } = document.documentElement
    if (names === undefined) delete dataset.firstMinute
    else dataset.firstMinute = names
  }, [names])
  if (shown === undefined) return null
  const has = (part: string) => shown.some(({ name }) => name === part)
  return (
    <div className="first-minute">
      <div role="status">
        {fresh.map((part) => (
          <TourNote key={part.name} part={part} />
        ))}
      </div>
      {!has('timeline') && (
        <Button weight="solid" className="first-step" onClick={() => usePlayer.getState().forward()}>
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
