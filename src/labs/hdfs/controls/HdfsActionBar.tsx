import { isNodeUp } from '../../../engine/kernel/world.ts'
import { MAX_SIMULATED_FILE_CONTENT_BYTES } from '../../../protocols/hdfs/fileData.ts'
import { LARGE_FILE_LIMITS } from '../../../protocols/hdfs/largeFileLimits.ts'
import { allHdfsFileNames } from '../../../protocols/hdfs/namenode/writeLeases.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import { MAPREDUCE_CLIENT, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { performAction } from '../../../store/session/performAction.ts'
import { choiceField, integerField, textField } from '../../../ui/controls/actionFields.ts'
import { ActionBar } from '../../../ui/stage/ActionBar.tsx'
import { createCrashOrRecoverEntry } from '../../../ui/stage/faultEntries.ts'
import type { HadoopActionBarProps } from '../../mapreduce/controls/JobActionBar.tsx'
import { listWorkerNames } from '../../mapreduce/model/jobViewModel.ts'
import { findNamenodeState } from '../../mapreduce/model/nodeStates.ts'
import { isOffered } from './isOffered.ts'
import { unusedFileName } from './newFile.ts'

const DEFAULT_FILE_BYTES = 128
const DEFAULT_RECORD_BYTES = 16

/** The forms for file operations. The fault forms serve the "What if…" list, and the charts, which draw no datanodes. */
export function HdfsActionBar({
  world,
  selected,
  config,
}: HadoopActionBarProps & { readonly config: MapReduceConfig }) {
  const datanodes = listWorkerNames(world)
  const isUp = (name: string) => isNodeUp(world, name)
  const namenode = findNamenodeState(world)
  const clients = [MAPREDUCE_CLIENT, ...datanodes].filter(isUp)
  const files = namenode && clients.length > 0 ? allHdfsFileNames(namenode) : []
  const clientField = choiceField('client', 'Client', clients)
  const createDatanodeForm = (label: string, verb: string, names: readonly string[]) =>
    names.length > 0 && {
      label,
      isFault: true,
      fields: [choiceField('node', 'Datanode', names, selected)],
      onSubmit: { do: verb },
    }
  const file = choiceField('file', 'File', files)
  const canRebalance = isOffered({ do: 'rebalance' }, world, config)
  const [client = MAPREDUCE_CLIENT] = clients
  const newFile = { do: 'write', client, file: unusedFileName(world), bytes: DEFAULT_FILE_BYTES } as const
  // A large file has no contents, so it still fits when the small files have reached their limit.
  const fileBytes = isOffered(newFile, world, config) ? newFile.bytes : MAX_SIMULATED_FILE_CONTENT_BYTES + 1
  const maxRecordBytes = Math.min(MAX_SIMULATED_FILE_CONTENT_BYTES, Math.floor(config.block_bytes / 4))
  const record = {
    do: 'append',
    client,
    file: file.initial,
    bytes: Math.min(DEFAULT_RECORD_BYTES, maxRecordBytes),
  } as const
  return (
    <ActionBar
      actions={[
        clients.length > 0 && {
          label: 'Write a file',
          fields: [
            clientField,
            textField('file', 'New file', newFile.file),
            integerField('bytes', 'Bytes', [1, LARGE_FILE_LIMITS.bytes], fileBytes),
          ],
          onSubmit: { do: 'write' },
        },
        files.length > 0 && {
          label: 'Read a file',
          fields: [
            clientField,
            file,
            integerField('offset', 'Offset', [0, LARGE_FILE_LIMITS.bytes], 0),
            integerField('length', 'Bytes', [1, LARGE_FILE_LIMITS.bytes], 32),
          ],
          onSubmit: { do: 'read' },
        },
      ]}
      more={[
        files.length > 0 && [
          record.bytes > 0 &&
            isOffered(record, world, config) && {
              label: 'Append a record',
              fields: [clientField, file, integerField('bytes', 'Bytes', [1, maxRecordBytes], record.bytes)],
              onSubmit: { do: 'append' },
            },
          { label: 'Delete a file', fields: [clientField, file], onSubmit: { do: 'delete' } },
          canRebalance && { label: 'Rebalance', run: () => performAction({ do: 'rebalance' }) },
        ],
        createDatanodeForm('Crash a datanode', 'crash', datanodes.filter(isUp)),
        createDatanodeForm(
          'Recover a datanode',
          'recover',
          datanodes.filter((name) => !isUp(name)),
        ),
        createCrashOrRecoverEntry(world, NAMENODE, 'the namenode'),
      ]}
    />
  )
}
