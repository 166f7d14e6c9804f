import { useEffect } from 'react'
import { useScreenNumber } from '../../presenter/screenNumberStore.ts'
import { readTypedScreenNumber } from '../typedScreenNumber.ts'

interface TypedScreenNumberProps {
  readonly screenCount: number
  readonly onEnter: (number: number) => void
}

/** Shows the screen number that the lecturer is typing. The audience never sees a mistyped number. */
export function TypedScreenNumber({ screenCount, onEnter }: TypedScreenNumberProps) {
  const { typed } = useScreenNumber()
  useEffect(() => {
    const press = (event: KeyboardEvent) => {
      const number = readTypedScreenNumber(event, true)
      if (number !== undefined && number <= screenCount) onEnter(number)
    }
    window.addEventListener('keydown', press, { capture: true })
    return () => window.removeEventListener('keydown', press, { capture: true })
  }, [screenCount, onEnter])
  if (typed === '') return null
  return (
    <b role="status">
      {Number(typed) > screenCount ? `There is no screen ${typed}` : `Press Enter to go to screen ${typed}`}
    </b>
  )
}
