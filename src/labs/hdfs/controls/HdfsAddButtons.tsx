import { createAddWorkerAction } from '../../../protocols/mapreduce/addWorker.ts'
import { performAction } from '../../../store/session/performAction.ts'
import { FigureAddButton } from '../../../ui/marks/FigureAddButton.tsx'
import type { MapReduceRun } from '../../mapreduce/typedRun.ts'
import { formatRackName } from '../model/placementReasons.ts'
import type { HdfsRacksScene } from '../scene.ts'
import { createAddFileAction } from './newFile.ts'

/** The buttons that add a file to the client's card and a datanode to each rack. */
export function HdfsAddButtons({ scene, opened }: { scene: HdfsRacksScene; opened: MapReduceRun }) {
  const { addFileButton, addDatanodeButtons = [] } = scene
  return (
    <>
      {addFileButton && (
        <FigureAddButton
          {...addFileButton}
          label="Add a file"
          onClick={() => performAction(createAddFileAction(opened.frame, opened.scenario.config))}
        />
      )}
      {[...addDatanodeButtons].map(
        ([rack, button]) =>
          button && (
            <FigureAddButton
              key={rack}
              {...button}
              label={`Add a datanode to ${formatRackName(rack)}`}
              onClick={() => performAction(createAddWorkerAction(opened.frame, rack))}
            />
          ),
      )}
    </>
  )
}
