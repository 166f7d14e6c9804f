import { useEffect, useState } from 'react'
import type { CausalChain, CausalLink } from './causalChain.ts'
import { useWhyStore } from './whyStore.ts'

const SLICE_ms = 25

/**
 * Collects the first `limit` links of a causal chain in short time slices, so that the page stays responsive. Stores
 * the links for the timeline to highlight.
 */
export function useCausalChain(createChain: () => CausalChain, limit: number) {
  const [state, setState] = useState<'searching' | 'more' | 'whole'>('searching')
  useEffect(() => {
    const chain = createChain()[Symbol.iterator]()
    const links: CausalLink[] = []
    let timer: ReturnType<typeof setTimeout> | undefined
    const search = () => {
      const until = performance.now() + SLICE_ms
      let now: typeof state = 'searching'
      while (now === 'searching' && performance.now() < until) {
        const next = chain.next()
        if (next.done) now = 'whole'
        else if (next.value && links.length === limit) now = 'more'
        else if (next.value) links.push(next.value)
      }
      useWhyStore.setState({ links: [...links] })
      setState(now)
      if (now === 'searching') timer = setTimeout(search)
    }
    search()
    return () => {
      clearTimeout(timer)
      useWhyStore.setState({ links: [] })
    }
  }, [createChain, limit])
  return { links: useWhyStore((why) => why.links), state }
}
