import { useCallback, useEffect, useEffectEvent, useRef, useState } from 'react'
import { useNotices } from '../../../../store/notices.ts'
import type { LabPageProps } from '../../../lab.ts'
import {
  formatVariantsUrlState,
  loadVariantsFromUrl,
  type VariantComparisonScenario,
  type VariantsLoadResult,
} from './variantsUrl.ts'

/** Delay URL updates, because browsers reject an update for every step while a key is held down. */
const URL_WRITE_DELAY_ms = 300

/** The scenario and position that the page shows, kept in sync with the URL. */
export interface VariantsPageState {
  /** Undefined until the first scenario is loaded. */
  readonly chosen: VariantComparisonScenario | undefined
  readonly position: number
  /** The mark of the event in the URL. It is cleared when `go` moves to that event. */
  readonly event: string | undefined
  go(position: number): void
  /** Shows another scenario once it has loaded. */
  choose(scenario: Promise<VariantsLoadResult>): void
}

/** Keeps the page's state and the URL in sync, so that a reload shows the same position. */
export function useVariantsPageState({
  urlState,
  saveUrlState,
}: Pick<LabPageProps, 'urlState' | 'saveUrlState'>): VariantsPageState {
  const [chosen, setChosen] = useState<VariantComparisonScenario>()
  const [{ position, event }, setPosition] = useState<{ position: number; event?: string | undefined }>({
    position: 0,
  })
  const go = useCallback((to: number) => setPosition({ position: to }), [])
  const written = useRef<string>(undefined)
  const latestRequest = useRef(0)

  const choose = async (loading: Promise<VariantsLoadResult>) => {
    const request = ++latestRequest.current
    let result = await loading
    if (request === latestRequest.current && !result.ok) {
      useNotices.getState().show({ kind: 'error', clearsOnNavigation: true, title: result.title, lines: result.lines })
      // If no scenario is shown yet, the first preset is better than an empty page.
      if (chosen === undefined) result = await loadVariantsFromUrl('')
    }
    if (request !== latestRequest.current || !result.ok) return
    setChosen(result.chosen)
    setPosition({ position: result.position, event: result.event })
  }

  const loadFromUrl = useEffectEvent(() => {
    if (urlState === written.current) return
    written.current = urlState
    void choose(loadVariantsFromUrl(urlState))
  })
  // biome-ignore lint/correctness/useExhaustiveDependencies: what the address says is what is followed
  useEffect(() => loadFromUrl(), [urlState])
  useEffect(
    () => () => {
      latestRequest.current++
      written.current = undefined
    },
    [],
  )

  const path = chosen && event === undefined ? formatVariantsUrlState(chosen, position) : undefined
  const write = useEffectEvent((urlState: string) => {
    written.current = urlState
    saveUrlState(urlState)
  })
  useEffect(() => {
    if (path === undefined || path === written.current) return
    const save = () => write(path)
    const timer = setTimeout(save, URL_WRITE_DELAY_ms)
    window.addEventListener('pagehide', save)
    return () => {
      clearTimeout(timer)
      window.removeEventListener('pagehide', save)
    }
  }, [path])

  return { chosen, position, event, go, choose: (loading) => void choose(loading) }
}
