import { type ComponentType, useEffect } from 'react'
import { create } from 'zustand'
import { showLoadErrorNotice } from '../../store/notices.ts'

interface OnDemand<Value> {
  /** Rejects if loading fails. The next call tries again. */
  readonly load: () => Promise<void>
  /** Starts to load the value if it is needed, and returns undefined until it has arrived. */
  readonly useValue: (onError?: () => void, isNeeded?: boolean) => Value | undefined
}

/** Loads code when a component first needs it. `React.lazy` would cache a failed load, and would delay a fast one. */
export function loadOnDemand<Value>(fetchValue: () => Promise<Value>): OnDemand<Value> {
  const useLoaded = create<{ readonly value?: Value }>()(() => ({}))
  const load = async () => useLoaded.setState({ value: await fetchValue() })
  function useValue(onError?: () => void, isNeeded = true): Value | undefined {
    const { value } = useLoaded()
    useEffect(() => {
      if (isNeeded && value === undefined) load().catch(() => onError?.())
    }, [value, onError, isNeeded])
    return value
  }
  return { load, useValue }
}

/** Returns a panel whose code is loaded when it first opens. An error notice names the panel by `description`. */
export function createOnDemandPanel(description: string, fetchPanel: () => Promise<ComponentType>): ComponentType {
  const { useValue } = loadOnDemand(fetchPanel)
  const showError = () => showLoadErrorNotice(description)
  return function OnDemandPanel() {
    const Panel = useValue(showError)
    return Panel ? <Panel /> : <div aria-busy="true" />
  }
}
