import { useCallback, useEffect, useEffectEvent, useRef, useState } from 'react'
import { useNotices } from '../../../store/notices.ts'
import type { PageProps } from '../../lab.ts'
import { addressOf, type Chosen, type Read, readAddress } from './address.ts'

/** Delay URL updates, because browsers reject an update for every step while a key is held down. */
const WRITE_AFTER_ms = 300

/** The scenario and position that the page shows, kept in sync with the URL. */
export interface PlaceOnPage {
  /** Undefined until the first scenario is loaded. */
  readonly chosen: Chosen | undefined
  readonly position: number
  /** The mark of the event in the URL. It is cleared when `go` moves to that event. */
  readonly event: string | undefined
  go(position: number): void
  /** Shows another scenario once it has loaded. */
  choose(scenario: Promise<Read>): void
}

/** Keeps the page's state and the URL in sync, so that a reload shows the same position. */
export function usePlace({ urlState, saveUrlState }: Pick<PageProps, 'urlState' | 'saveUrlState'>): PlaceOnPage {
  const [chosen, setChosen] = useState<Chosen>()
  const [{ position, event }, setPosition] = useState<{ position: number; event?: string | undefined }>({
    position: 0,
  })
  const go = useCallback((to: number) => setPosition({ position: to }), [])
  const written = useRef<string>(undefined)
  const turn = useRef(0)

  const choose = async (wanted: Promise<Read>) => {
    const mine = ++turn.current
    let found = await wanted
    if (mine === turn.current && !found.ok) {
      useNotices.getState().show({ kind: 'error', clearsOnNavigation: true, title: found.title, lines: found.lines })
      // If no scenario is shown yet, the first preset is better than an empty page.
      if (chosen === undefined) found = await readAddress('')
    }
    if (mine !== turn.current || !found.ok) return
    setChosen(found.chosen)
    setPosition({ position: found.position, event: found.event })
  }

  const follow = useEffectEvent(() => {
    if (urlState === written.current) return
    written.current = urlState
    void choose(readAddress(urlState))
  })
  // biome-ignore lint/correctness/useExhaustiveDependencies: what the address says is what is followed
  useEffect(() => follow(), [urlState])
  useEffect(
    () => () => {
      turn.current++
      written.current = undefined
    },
    [],
  )

  const path = chosen && event === undefined ? addressOf(chosen, position) : undefined
  const write = useEffectEvent((what: string) => {
    written.current = what
    saveUrlState(what)
  })
  useEffect(() => {
    if (path === undefined || path === written.current) return
    const save = () => write(path)
    const timer = setTimeout(save, WRITE_AFTER_ms)
    window.addEventListener('pagehide', save)
    return () => {
      clearTimeout(timer)
      window.removeEventListener('pagehide', save)
    }
  }, [path])

  return { chosen, position, event, go, choose: (wanted) => void choose(wanted) }
}
