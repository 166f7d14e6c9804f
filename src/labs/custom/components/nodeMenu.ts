import type { MenuItem } from '../../../ui/menus/ContextMenu.tsx'
import { asPrimaryItem, buildNodeMenu, createActionMenuItem } from '../../../ui/stage/nodeMenu.ts'
import { formatCommandLabel } from '../model/commandLabel.ts'
import type { CustomProtocolViewModel } from '../model/useCustomProtocolViewModel.ts'

/** The third button is Crash. */
const MAX_PRIMARY_COMMANDS = 2

const HINTS = {
  crash: 'The node loses its timers and every field that is not durable',
  recover: 'The node restarts with its durable fields',
}

/** Returns the protocol's commands that a node offers, followed by Crash. A crashed node offers only Recover. */
export function buildCustomProtocolNodeMenu(node: string, { frame, module }: CustomProtocolViewModel): MenuItem[] {
  const commands = module.commands
    .filter(({ nodes }) => nodes.includes(node))
    .map(({ name }) =>
      createActionMenuItem(formatCommandLabel(name), `Run the command ${name} on this node`, {
        do: 'command',
        node,
        name,
      }),
    )
  return buildNodeMenu(frame, node, HINTS, (crash) => [
    ...commands.map((item, i) => (i < MAX_PRIMARY_COMMANDS ? asPrimaryItem(item) : item)),
    crash,
  ])
}
