apiVersion: v2
name: akkord
description: Akkord coordinators and workers that store their data in PostgreSQL and a bucket
type: application
version: 0.5.0
