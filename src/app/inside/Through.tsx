import { type ReactNode, useMemo } from 'react'
import type { Address } from '../../engine/kernel/role.ts'
import type { LayerLens } from '../../store/lens.ts'
import { performAction } from '../../store/perform.ts'
import { SessionOverride, useSession } from '../../store/session.ts'
import { StackLayerContext } from '../../ui/inLayer.ts'

/** Makes its children see only one layer of the session's run. Without a `lens`, they see the whole run. */
export function Through({ lens, children }: { lens: LayerLens | undefined; children: ReactNode }) {
  const whole = useSession((session) => session.opened)
  const given = useMemo(
    () =>
      lens &&
      whole && {
        session: { opened: lens.project(whole) },
        menuOf: (node: Address) =>
          lens.actionsAt(node, whole).map(({ label, action, steps }) => ({
            label,
            hint: 'Affects all layers',
            run: () => performAction(action, steps),
          })),
      },
    [lens, whole],
  )
  return (
    <SessionOverride value={given?.session}>
      <StackLayerContext value={given}>{children}</StackLayerContext>
    </SessionOverride>
  )
}
