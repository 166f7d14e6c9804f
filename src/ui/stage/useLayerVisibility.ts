import { useMemo } from 'react'
import { useView } from '../../store/view.ts'

/** Returns whether each layer of a figure is visible: the user's setting, or else the layer's default. */
export function useLayerVisibility<N extends string>(
  layers: readonly { readonly name: N; readonly on: boolean }[],
): Readonly<Record<N, boolean>> {
  const switches = useView((view) => view.layers)
  return useMemo(
    () => Object.fromEntries(layers.map(({ name, on }) => [name, switches[name] ?? on])) as Record<N, boolean>,
    [layers, switches],
  )
}
