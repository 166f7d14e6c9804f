import { type ComponentType, type LazyExoticComponent, lazy } from 'react'

type LazyComponent<Props> = LazyExoticComponent<ComponentType<Props>> & {
  /** Loads the code in advance. The component then renders without suspending. */
  readonly preload: () => Promise<void>
}

/** Like `React.lazy`, but for a component that is a named export. */
export function lazyComponent<Props>(load: () => Promise<ComponentType<Props>>): LazyComponent<Props> {
  let loaded: { default: ComponentType<Props> } | undefined
  const loadModule = async () => (loaded = { default: await load() })
  // Even a resolved promise would suspend, and React then shows the fallback for 300 ms. It reads a thenable at once.
  const component = lazy(() => {
    const module = loaded
    if (module === undefined) return loadModule()
    // biome-ignore lint/suspicious/noThenProperty: `React.lazy` accepts any thenable
    return { then: (resolve: (value: typeof module) => void) => resolve(module) } as Promise<typeof module> // oxlint-disable-line unicorn/no-thenable
  })
  return Object.assign(component, { preload: async () => void (loaded ?? (await loadModule())) })
}
