import { DataTable, TableView } from '../../../ui/stage/TableView.tsx'
import { describePartitionLocation, type LineageModel, listPartitionStatuses } from '../model/lineageModel.ts'
import { formatRecordsAsLines, formatShuffleBlock } from '../model/recordText.ts'
import { describeStageProgress } from '../model/stageHeaders.ts'

/** The table view. Unlike the figure, it lists every RDD and partition. */
export function LineageTableView({ model }: { model: LineageModel }) {
  const { driver, results, stageOfRdd } = model
  const rdds = driver.rdds.slice(0, driver.definedRdds)
  const nameOf = (id: number) => (rdds[id]?.name ? `${rdds[id].name} (RDD ${id})` : `RDD ${id}`)
  const partitionRows = rdds.flatMap((rdd) =>
    listPartitionStatuses(model, rdd).flatMap((partition, index) => {
      if (partition === undefined) return []
      const { status, records } = partition
      const lines =
        records && (status === 'cached' || status === 'computed') ? formatRecordsAsLines(records, Infinity) : undefined
      const location = `${status === 'computing' && !partition.recomputed ? 'running ' : ''}${describePartitionLocation(partition)}`
      return [[nameOf(rdd.id), index, location, lines && `${lines.records.join(', ')} ${lines.rest ?? ''}`]]
    }),
  )
  return (
    <TableView>
      <DataTable
        caption="Results"
        titles={['Action', 'Value']}
        rows={results.map(({ call, value }) => [call, value])}
        omitIfEmpty
      />
      <DataTable
        caption="Lineage"
        titles={['RDD', 'Operation', 'Depends on', 'Partitions', 'Stage']}
        rows={rdds.map(({ id, operation, dependencies, partitions, isCached, isCheckpointed }) => [
          nameOf(id),
          [operation, isCached && 'cache', isCheckpointed && 'checkpoint'].filter(Boolean).join(', '),
          dependencies.map(({ kind, parent }) => `${nameOf(parent)}: ${kind === 'narrow' ? kind : 'wide'}`).join(', '),
          partitions,
          stageOfRdd.get(id)?.id,
        ])}
      />
      <DataTable
        caption="Stages"
        titles={['Stage', 'Job', 'Last RDD', 'Status']}
        rows={driver.stages.map((stage) => [
          stage.id,
          stage.job,
          nameOf(stage.rdd),
          describeStageProgress(stage, model.doneTasks),
        ])}
        omitIfEmpty
      />
      <DataTable
        caption="Partitions"
        titles={['RDD', 'Partition', 'Executor', 'Records']}
        rows={partitionRows}
        omitIfEmpty
      />
      <DataTable
        caption="Shuffle files"
        titles={['RDD', 'Partition', 'Executor', 'Records for each partition of the next RDD']}
        rows={[...model.shuffleFiles.values()].map(({ task, status, blocks }) => [
          nameOf(task.rdd),
          task.partition,
          task.executor,
          status === 'lost'
            ? status
            : blocks.map((block, i) => `${i}: ${formatShuffleBlock(block) || 'empty'}`).join('; '),
        ])}
        omitIfEmpty
      />
    </TableView>
  )
}
