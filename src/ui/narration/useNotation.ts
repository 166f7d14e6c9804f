import { use } from 'react'
import { type Notation, PLAIN_NOTATION } from '../../engine/record/notation.ts'
import { notationOf } from '../../narration/notationOf.ts'
import { useSession } from '../../store/session/session.ts'
import { SharedLabViewsContext } from './useNodeChipStyle.ts'

/** Returns the notation of the run that the component shows. A run stays open behind other pages, which ignore it. */
export function useNotation(): Notation {
  const isOnRunPage = use(SharedLabViewsContext) !== undefined
  return useSession(({ opened }) =>
    opened && isOnRunPage ? notationOf(opened.protocol, opened.scenario) : PLAIN_NOTATION,
  )
}
