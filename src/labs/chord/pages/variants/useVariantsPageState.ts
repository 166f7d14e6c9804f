import { useCallback, useEffect, useEffectEvent, useRef, useState } from 'react'
import { useNotices } from '../../../../store/notices.ts'
import { useUrlState } from '../../../../ui/page/useUrlState.ts'
import type { LabPageProps } from '../../../lab.ts'
import {
  formatVariantsUrlState,
  loadVariantScenarioFromUrl,
  type VariantComparisonScenario,
  type VariantScenarioLoadResult,
} from './variantsUrl.ts'

/**
 * Runs only when the user opens a URL, and then creates a new `request`, which loads the scenario again. The page's own
 * updates of the URL replace only `text`, so they load nothing.
 */
const parseUrl = (text: string) => ({ request: { text }, text })
const formatUrl = ({ text }: { text: string }) => text

/**
 * Keeps the page's scenario and timeline position in sync with the URL, so that a reload shows the same position.
 *
 * In the result, `chosen` is the scenario, or undefined until the first one has loaded. `event` is set if a link from
 * an older version identifies its position by an event's hash. Moving to a position with `go` clears `event`.
 */
export function useVariantsPageState({ urlState, saveUrlState }: LabPageProps) {
  const [{ request }, setUrl] = useUrlState(urlState, saveUrlState, parseUrl, formatUrl)
  const [chosen, setChosen] = useState<VariantComparisonScenario>()
  const [{ position, event }, setPosition] = useState<{ position: number; event?: string }>({ position: 0 })
  const go = useCallback((to: number) => setPosition({ position: to }), [])
  const latestRequest = useRef(0)

  /** Shows another scenario once it has loaded. */
  const choose = async (loading: Promise<VariantScenarioLoadResult>) => {
    const number = ++latestRequest.current
    let result = await loading
    if (number === latestRequest.current && !result.ok) {
      useNotices.getState().show({ kind: 'error', clearsOnNavigation: true, title: result.title, lines: result.lines })
      // If no scenario is shown yet, the first preset is better than an empty page.
      if (chosen === undefined) result = await loadVariantScenarioFromUrl('')
    }
    if (number !== latestRequest.current || !result.ok) return
    setChosen(result.chosen)
    setPosition({ position: result.position, event: result.event })
  }

  const loadFromUrl = useEffectEvent((text: string) => void choose(loadVariantScenarioFromUrl(text)))
  useEffect(() => {
    const requests = latestRequest
    loadFromUrl(request.text)
    return () => void requests.current++
  }, [request])

  const path = chosen && event === undefined ? formatVariantsUrlState(chosen, position) : undefined
  useEffect(() => {
    if (path !== undefined) setUrl((old) => ({ ...old, text: path }))
  }, [path, setUrl])

  return { chosen, position, event, go, choose }
}
