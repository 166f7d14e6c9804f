import { isNodeUp } from '../../../engine/kernel/world.ts'
import { MAX_SIMULATED_FILE_CONTENT_BYTES } from '../../../protocols/hdfs/fileData.ts'
import { LARGE_FILE_LIMITS } from '../../../protocols/hdfs/largeFileLimits.ts'
import { allHdfsFileNames } from '../../../protocols/hdfs/namenode/writeLeases.ts'
import { mapReducePreconditionErrors } from '../../../protocols/mapreduce/preconditions.ts'
import { MAPREDUCE_CLIENT, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { performAction } from '../../../store/session/performAction.ts'
import { choiceField, integerField, textField } from '../../../ui/controls/actionFields.ts'
import { ActionBar } from '../../../ui/stage/ActionBar.tsx'
import { createCrashOrRecoverEntry } from '../../../ui/stage/faultEntries.ts'
import type { HadoopActionBarProps } from '../../mapreduce/controls/JobActionBar.tsx'
import { listWorkerNames } from '../../mapreduce/model/jobViewModel.ts'
import { findNamenodeState } from '../../mapreduce/model/nodeStates.ts'
import { unusedFileName } from './newFile.ts'

/** The forms for file operations. The fault forms serve the "What if…" list, and the charts, which draw no datanodes. */
export function HdfsActionBar({ world, selected }: HadoopActionBarProps) {
  const datanodes = listWorkerNames(world)
  const isUp = (name: string) => isNodeUp(world, name)
  const namenode = findNamenodeState(world)
  const files = namenode ? allHdfsFileNames(namenode) : []
  const clientField = choiceField('client', 'Client', [MAPREDUCE_CLIENT, ...datanodes].filter(isUp))
  const createDatanodeForm = (label: string, verb: string, names: readonly string[]) =>
    names.length > 0 && {
      label,
      isFault: true,
      fields: [choiceField('node', 'Datanode', names, selected)],
      onSubmit: { do: verb },
    }
  const file = choiceField('file', 'File', files)
  const canRebalance = mapReducePreconditionErrors({ do: 'rebalance' }, world).length === 0
  return (
    <ActionBar
      actions={[
        {
          label: 'Write a file',
          fields: [
            clientField,
            textField('file', 'New file', unusedFileName(world)),
            integerField('bytes', 'Bytes', [1, LARGE_FILE_LIMITS.bytes], 128),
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
          {
            label: 'Append a record',
            fields: [clientField, file, integerField('bytes', 'Bytes', [1, MAX_SIMULATED_FILE_CONTENT_BYTES], 16)],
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
