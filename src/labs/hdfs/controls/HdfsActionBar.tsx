import { use } from 'react'
import type { Address } from '../../../engine/kernel/role.ts'
import type { World } from '../../../engine/kernel/world.ts'
import { allHdfsFileNames } from '../../../protocols/hdfs/namenode/writeLeases.ts'
import { mapReducePreconditionErrors } from '../../../protocols/mapreduce/preconditions.ts'
import { MAPREDUCE_CLIENT, type MapReduceState, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { performAction } from '../../../store/session/performAction.ts'
import { ActionForm } from '../../../ui/controls/ActionForm.tsx'
import { Button } from '../../../ui/controls/Button.tsx'
import { MoreActionsMenu } from '../../../ui/menus/MoreActionsMenu.tsx'
import { useExclusiveOpen } from '../../../ui/menus/useExclusiveOpen.ts'
import { StackLayerContext } from '../../../ui/stage/stackLayerContext.ts'
import { PhoneViewMenu } from '../../../ui/stage/ViewMenu.tsx'
import styles from '../../mapreduce/controls/JobActionBar.module.css'
import { useMapReduceLayers } from '../../mapreduce/controls/useMapReduceLayers.ts'
import { listWorkerNames } from '../../mapreduce/model/jobViewModel.ts'

/** The buttons under the HDFS figure, for file operations and for crashing or recovering datanodes. */
export function HdfsActionBar({ world, selected }: { world: World<MapReduceState>; selected: Address | undefined }) {
  const { layers } = useMapReduceLayers()
  const control = useExclusiveOpen()
  const datanodes = listWorkerNames(world)
  const up = datanodes.filter((name) => world.status(name) === 'up')
  const down = datanodes.filter((name) => world.status(name) !== 'up')
  const namenode = world.state(NAMENODE)
  const files = namenode?.role === 'namenode' ? allHdfsFileNames(namenode) : []
  const users = [MAPREDUCE_CLIENT, ...datanodes].filter((name) => world.status(name) === 'up')
  const initial = (among: readonly string[]) => among.find((name) => name === selected) ?? (among[0] as string)
  const clientField = {
    name: 'client',
    label: 'Client',
    kind: 'choice',
    options: users,
    initial: users[0] ?? MAPREDUCE_CLIENT,
  } as const
  const file = {
    name: 'file',
    label: 'File',
    kind: 'choice',
    options: files,
    initial: files[0] ?? '',
  } as const
  const canRebalance = mapReducePreconditionErrors({ do: 'rebalance' }, world).length === 0
  if (use(StackLayerContext)) return <PhoneViewMenu layers={layers} />
  return (
    <div className={styles.row}>
      <ActionForm
        {...control('write')}
        label="Write a file"
        fields={[
          clientField,
          { name: 'file', label: 'New file', kind: 'text', initial: unusedFileName(files) },
          { name: 'bytes', label: 'Bytes', kind: 'integer', min: 1, max: 8_000_000, initial: '128' },
        ]}
        onSubmit={({ client, file, bytes }) => performAction({ do: 'write', client, file, bytes: Number(bytes) })}
      />
      {files.length > 0 && (
        <ActionForm
          {...control('read')}
          label="Read a file"
          fields={[
            clientField,
            file,
            { name: 'offset', label: 'Offset', kind: 'integer', min: 0, max: 80_000_000, initial: '0' },
            { name: 'length', label: 'Bytes', kind: 'integer', min: 1, max: 80_000_000, initial: '32' },
          ]}
          onSubmit={({ client, file, offset, length }) =>
            performAction({ do: 'read', client, file, offset: Number(offset), length: Number(length) })
          }
        />
      )}
      {up.length > 0 && (
        <ActionForm
          {...control('crash')}
          label="Crash a datanode"
          fields={[{ name: 'node', label: 'Datanode', kind: 'choice', options: up, initial: initial(up) }]}
          onSubmit={({ node }) => performAction({ do: 'crash', node: node as string })}
        />
      )}
      {(files.length > 0 || down.length > 0) && (
        <MoreActionsMenu>
          {files.length > 0 && (
            <>
              <ActionForm
                {...control('append')}
                label="Append a record"
                fields={[
                  clientField,
                  file,
                  { name: 'bytes', label: 'Bytes', kind: 'integer', min: 1, max: 8_000_000, initial: '16' },
                ]}
                onSubmit={({ client, file, bytes }) =>
                  performAction({ do: 'append', client, file, bytes: Number(bytes) })
                }
              />
              <ActionForm
                {...control('delete')}
                label="Delete a file"
                fields={[clientField, file]}
                onSubmit={({ client, file }) => performAction({ do: 'delete', client, file })}
              />
              {canRebalance && <Button onClick={() => performAction({ do: 'rebalance' })}>Rebalance</Button>}
            </>
          )}
          {down.length > 0 && (
            <ActionForm
              {...control('recover')}
              label="Recover a datanode"
              fields={[{ name: 'node', label: 'Datanode', kind: 'choice', options: down, initial: initial(down) }]}
              onSubmit={({ node }) => performAction({ do: 'recover', node: node as string })}
            />
          )}
        </MoreActionsMenu>
      )}
      <PhoneViewMenu layers={layers} />
    </div>
  )
}

/** Returns "notes.txt", or "notes2.txt" and so on if that name is taken. */
function unusedFileName(files: readonly string[]): string {
  for (let i = 1; ; i++) {
    const name = `notes${i === 1 ? '' : i}.txt`
    if (!files.includes(name)) return name
  }
}
