import { type ComponentType, lazy } from 'react'

/** Like `React.lazy`, but for a component that is a named export. */
export const lazyComponent = <Props>(load: () => Promise<ComponentType<Props>>) =>
  lazy(async () => ({ default: await load() }))
