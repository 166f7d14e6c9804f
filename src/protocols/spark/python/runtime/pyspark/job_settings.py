"""The methods that label or cancel jobs. No job is running while the program calls them."""

from __future__ import annotations

from .application import Application


class JobSettings:
    """A part of the class SparkContext."""

    def setLocalProperty(self, key: str, value: str | None) -> None:
        Application.current.local_properties[key] = value

    def getLocalProperty(self, key: str) -> str | None:
        return Application.current.local_properties.get(key)

    def setJobDescription(self, value: str) -> None:
        self.setLocalProperty('spark.job.description', value)

    def setJobGroup(self, groupId: str, description: str, interruptOnCancel: bool = False) -> None:
        self.setLocalProperty('spark.jobGroup.id', groupId)
        self.setJobDescription(description)
        self.setInterruptOnCancel(interruptOnCancel)

    def setInterruptOnCancel(self, interruptOnCancel: bool) -> None:
        self.setLocalProperty('spark.job.interruptOnCancel', str(interruptOnCancel).lower())

    def getJobTags(self) -> set[str]:
        return set(filter(None, (self.getLocalProperty('spark.job.tags') or '').split(',')))

    def _set_job_tags(self, tags: set[str]) -> None:
        self.setLocalProperty('spark.job.tags', ','.join(sorted(tags)) or None)

    def addJobTag(self, tag: str) -> None:
        self._set_job_tags(self.getJobTags() | {tag})

    def removeJobTag(self, tag: str) -> None:
        self._set_job_tags(self.getJobTags() - {tag})

    def clearJobTags(self) -> None:
        self._set_job_tags(set())

    def cancelAllJobs(self) -> None:
        pass

    def cancelJobGroup(self, groupId: str) -> None:
        pass

    def cancelJobsWithTag(self, tag: str) -> None:
        pass
