#!/bin/bash
# A control plane loses its keys, its API server is killed, and a repair brings both back.
# state: 3+1
# deadline: 8

on lab1 "cd $PKI && rm ca.key sa.key sa.pub apiserver.key apiserver.crt etcd/ca.key"
noticed ca.key
kill_container lab1 kube-apiserver
diagnosed Missing lab1
repaired
cmp "$(host_root lab1)$PKI/ca.key" "$(host_root lab2)$PKI/ca.key"
